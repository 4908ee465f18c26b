import { type EtcdServer, startEtcd, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, type TestContext, test } from "vitest";
import { etcd } from "../src/index.ts";
import { delayNext, GatedClient, isMove, isRead } from "./gated-client.ts";
import { request, take } from "./requests.ts";

/** Longer than any test, so that no lock expires and no delayed request times out. */
const LONG_MS = 60_000;
const IN_FLIGHT_MAX = 256;
const BURST_COUNT = IN_FLIGHT_MAX + 20;

let server: EtcdServer;

beforeAll(async () => {
  server = await startEtcd();
});
afterAll(() => server.stop());

async function openHolder({ task, onTestFinished }: TestContext) {
  const client = new GatedClient(server.url);
  const provider = etcd({ client, commandTimeoutMs: LONG_MS, prefix: task.id });
  onTestFinished(async () => {
    client.beforeTxn = () => undefined;
    await provider[Symbol.asyncDispose]();
    client.close();
  });
  const held = request("held", { ttlMs: LONG_MS });
  await take(provider, held);
  return { client, provider, held };
}

test("a renewal succeeds although later keepalives are answered before its read", async (context) => {
  const { client, provider, held } = await openHolder(context);
  const neighbour = request("neighbour", { ttlMs: LONG_MS });
  await take(provider, neighbour);
  let keepAliveCount = 0;
  client.onKeepAlive = async () => {
    keepAliveCount += 1;
  };
  const delayed = delayNext(client, "onTxn", isRead);
  const renewal = provider.renew([held]);
  const read = await delayed;
  client.beforeTxn = () => new Promise(() => undefined);
  // A lease has one keepalive in flight, so the third follows the response to the second.
  await until("a later keepalive is answered", () => {
    void provider.renew([neighbour]);
    return keepAliveCount >= 3;
  });
  await read.deliver();
  expect(await renewal).toMatchObject([{ status: "renewed" }]);
});

test.for([
  ["a renewal", {}],
  ["an extension", { ttlMs: 2 * LONG_MS }],
  ["an adoption", { isAdoption: true }],
  ["a minimum hold", { isFinal: true }],
] as const)("%s overtakes the acquires that wait in the process", async ([, fields], context) => {
  const { client, provider, held } = await openHolder(context);
  const unanswered: (() => void)[] = [];
  let sentCount = 0;
  const failOldest = () => unanswered.shift()?.();
  client.beforeTxn = (txn) => {
    if (isRead(txn) || isMove(txn)) return undefined;
    sentCount += 1;
    // Frees one slot whenever acquires have taken all of them again.
    if (sentCount > IN_FLIGHT_MAX) setImmediate(failOldest);
    return new Promise((_, reject) =>
      unanswered.push(() => reject(new Error("too many requests"))),
    );
  };
  for (let index = 0; index < BURST_COUNT; index += 1) {
    provider.tryAcquire(request(`burst/${index}`, { ttlMs: LONG_MS })).catch(() => undefined);
  }
  await until("every slot is taken", () => sentCount === IN_FLIGHT_MAX);
  const renewal = provider.renew([{ ...held, ...fields }]);
  failOldest();
  expect(await renewal).toMatchObject([{ status: "renewed" }]);
  expect(sentCount).toBeLessThan(BURST_COUNT);
});
