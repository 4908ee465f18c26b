import { strategies } from "@holdfast/backends/bench/strategies";
import { until } from "@holdfast/test-servers";
import { describe, expect, test } from "vitest";
import type { AcquireRequest, Holding, Refused, SubjectClient } from "../subject.ts";
import { openPeer, type PeerTraits } from "./peer-client.ts";

const REQUEST: AcquireRequest = {
  name: "orders",
  ttlMs: 1_000,
  method: "acquire",
  waitMs: undefined,
  renew: true,
  kind: {},
  signal: undefined,
};

/** An in-process lock library that supports neither timeouts nor cancellation. */
const LIBRARY = "async-mutex";

describe("a caller of a library that has no timeout", () => {
  test("stops waiting at its timeout, and releases a late grant", async () => {
    const { client } = await open();
    const first = held(await client.acquire(REQUEST));
    expect(await client.acquire({ ...REQUEST, waitMs: 5 })).toEqual({
      refused: "unknown",
      detail: "timed out",
    });
    expect(await first.release()).toBe("ok");
    expect(await held(await client.acquire({ ...REQUEST, waitMs: 1_000 })).release()).toBe("ok");
  });

  test("stops waiting on abort, and sends nothing if already aborted", async () => {
    const { client } = await open();
    const first = held(await client.acquire(REQUEST));
    const controller = new AbortController();
    const { signal } = controller;
    const waiting = client.acquire({ ...REQUEST, signal });
    controller.abort();
    expect(await waiting).toEqual({ refused: "unknown", detail: "aborted" });
    expect(await client.acquire({ ...REQUEST, signal })).toEqual({
      refused: "fail",
      detail: "aborted",
    });
    await first.release();
  });

  test("reports a call that hangs", async () => {
    const { client, hangs } = await open({ hangMs: 20 });
    const first = held(await client.acquire(REQUEST));
    const waiting = client.acquire(REQUEST);
    await until("the hang is reported", () => hangs.length > 0);
    expect(hangs).toEqual(["acquire of orders: no response for 20 ms"]);
    await first.release();
    await held(await waiting).release();
  });

  test("releases everything and stops waiting on close", async () => {
    const { client } = await open();
    held(await client.acquire(REQUEST));
    const waiting = client.acquire(REQUEST);
    await client.close();
    expect(await waiting).toMatchObject({ refused: "unknown" });
  });
});

test("values that a library does not report are omitted", async () => {
  const { client } = await open();
  const holding = held(await client.acquire(REQUEST));
  expect(Object.keys(holding).toSorted()).toEqual(["name", "release"]);
  await holding.release();
});

async function open(
  traits: PeerTraits = {},
): Promise<{ client: SubjectClient; hangs: readonly string[] }> {
  const strategy = strategies.find(({ id }) => id === LIBRARY);
  if (strategy === undefined) throw new Error(`no strategy ${LIBRARY}`);
  const hangs: string[] = [];
  const target = { urls: [], onHang: (call: string) => void hangs.push(call) };
  return { client: await openPeer(strategy, traits, target), hangs };
}

function held(outcome: Holding | Refused): Holding {
  if ("refused" in outcome) throw new Error(`refused: ${outcome.detail}`);
  return outcome;
}
