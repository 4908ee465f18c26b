import { createLocks } from "@holdfast/core";
import { type PostgresServer, startPostgres, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { advisoryLocks } from "./harness.ts";
import {
  faultOf,
  providerOf,
  releaseLock,
  request,
  sessionsOn,
  signal,
  take,
  waiting,
} from "./requests.ts";

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(() => server.stop());

test("G-15 a request that was lost on a dead idle session leaves the lock free and its next holder reachable", async () => {
  await using provider = providerOf(server);
  await releaseLock(provider, await take(provider, request("warm")));
  const [pid = 0] = await sessionsOn(server);
  await signal(server, pid, "STOP");
  onTestFinished(() => signal(server, pid, "CONT"));
  const lost = request("job");
  expect(await faultOf(provider.tryAcquire(lost))).toMatchObject({ outcome: "unknown" });
  expect(await provider.release({ ...lost, inDoubt: true })).toBe("unknown");
  await take(provider, request("job", { description: "reachable" }));
  await using other = providerOf(server);
  expect(await other.inspect("job")).toMatchObject({ description: "reachable" });
});

test("G-15 a wait on a dead connection ends long before its slice", async () => {
  await using holder = providerOf(server);
  await using provider = providerOf(server);
  await take(holder, request("wait"));
  const fault = faultOf(provider.enqueue(waiting("wait")[0]));
  const waiters = () => server.query("SELECT pid FROM pg_locks WHERE NOT granted");
  await until("it waits", async () => (await waiters()).length === 1);
  const pid = Number((await waiters())[0]?.["pid"]);
  await signal(server, pid, "STOP");
  try {
    expect((await fault).message).toContain("did not end a cancelled wait");
  } finally {
    await signal(server, pid, "CONT");
  }
  await until("it is gone", async () => (await waiters()).length === 0);
}, 30_000);

test("G-11 the late grant of an abandoned request leaves the next holder's lock exclusive", async () => {
  await using provider = providerOf(server);
  await releaseLock(provider, await take(provider, request("warm")));
  const controller = new AbortController();
  const abandoned = faultOf(provider.tryAcquire(request("late", { signal: controller.signal })));
  controller.abort();
  const grant = await take(provider, request("late"));
  expect(await abandoned).toMatchObject({ outcome: "unknown" });
  expect(await provider.tryAcquire(request("late"))).toMatchObject({ granted: false });
  expect(await releaseLock(provider, grant)).toBe("released");
  expect(await advisoryLocks(server)).toEqual([]);
});

test("G-14 repeated blocks of the event loop neither fail calls nor replace the session", async () => {
  await using locks = createLocks({ provider: providerOf(server, { applicationName: "blocked" }) });
  await locks.using("warm", () => undefined);
  const calls: Promise<{ readonly ran: boolean }>[] = [];
  for (let round = 0; round < 6; round += 1) {
    await new Promise(setImmediate);
    calls.push(locks.tryUsing(`job/${round}`, () => undefined));
    // Lets the request reach the socket.
    for (let turn = 0; turn < 100; turn += 1) await undefined;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_200);
  }
  for (const result of await Promise.all(calls)) expect(result.ran).toBe(true);
  const text = "SELECT FROM pg_stat_activity WHERE application_name = 'blocked'";
  expect(await server.query(text)).toHaveLength(1);
}, 30_000);
