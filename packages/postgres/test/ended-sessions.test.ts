import { bridge, manualClock, memory } from "@holdfast/core";
import { type PostgresServer, startPostgres, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { testEndedSessions } from "./ended-session-tests.ts";
import { EndingProxy } from "./ending-proxy.ts";
import {
  faultOf,
  needsSilentEnded,
  providerOf,
  READER,
  request,
  take,
  waiting,
} from "./requests.ts";

const PATIENT = { commandTimeoutMs: 30_000 };

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(() => server.stop());

describe("directly", () => {
  testEndedSessions({
    server: () => server,
    open: (proxy, connectionCountMax) => providerOf(proxy, { ...PATIENT, connectionCountMax }),
  });
});

describe.for(["from", "to"])("as `%s` of a bridge", (side) => {
  testEndedSessions({
    server: () => server,
    open: (proxy, connectionCountMax) => {
      const provider = providerOf(proxy, { ...PATIENT, connectionCountMax, fencing: false });
      return bridge({ id: "move", from: memory(), to: memory(), [side]: provider });
    },
  });
});

test("G-02 every reader of a group fails if the session ends with their grant", async () => {
  await using proxy = await EndingProxy.start(server);
  await using provider = providerOf(proxy, PATIENT);
  proxy.endAfter({ name: "group", statement: "holdfast.wait" });
  let faults: Promise<unknown>[];
  {
    await using holder = providerOf(server);
    await take(holder, request("group"));
    const read = () => faultOf(provider.enqueue(waiting("group", READER)[0]));
    faults = [read()];
    await expect.poll(() => holder.inspect("group")).toMatchObject({ waiters: 1 });
    faults.push(read());
  }
  for (const fault of await Promise.all(faults)) {
    expect(fault).toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  }
});

describe("a grant that arrives with the idle timeout", () => {
  const ending = { name: "idle", statement: "holdfast_try", isByIdleTimeout: true };

  test("is returned as expired, so that a blocked event loop is no outage", async (context) => {
    await needsSilentEnded(server, context);
    await using proxy = await EndingProxy.start(server);
    const clock = manualClock();
    await using provider = providerOf(proxy, { clock });
    proxy.endAfter(ending);
    const grant = take(provider, request("idle", { ttlMs: 2_000 }));
    await until("the request is sent", () => proxy.hasForwarded(ending.statement));
    clock.stall(2_000);
    const { sentAtMs, validMs } = await grant;
    expect(sentAtMs + validMs).toBeLessThanOrEqual(clock.monotonicMs());
  });

  test("G-02 fails if it is still valid by the client's clock", async (context) => {
    await needsSilentEnded(server, context);
    await using proxy = await EndingProxy.start(server);
    await using provider = providerOf(proxy, { clock: manualClock() });
    proxy.endAfter(ending);
    const fault = await faultOf(provider.tryAcquire(request("idle", { ttlMs: 2_000 })));
    expect(fault.message).toContain("idle_session_timeout");
  });
});
