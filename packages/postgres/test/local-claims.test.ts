import { createLocks } from "@holdfast/core";
import { type PostgresServer, startPostgres, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  type AnyPostgres,
  faultOf,
  providerOf,
  READER,
  releaseLock,
  request,
  sessionsOn,
  signal,
  take,
} from "./requests.ts";

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(() => server.stop());

/** No statement of a paused session becomes overdue, so the session is not replaced. */
const PATIENT = { commandTimeoutMs: 20_000 };

/** Opens the lock session of a TTL, and returns its process ID. */
async function openSession(provider: AnyPostgres, ttlMs: number): Promise<number> {
  const earlier = await sessionsOn(server);
  await releaseLock(provider, await take(provider, request("open the session", { ttlMs })));
  return Math.max(...(await sessionsOn(server)).filter((pid) => !earlier.includes(pid)));
}

async function whilePaused<Result>(pid: number, run: () => Promise<Result>): Promise<Result> {
  await signal(server, pid, "STOP");
  try {
    return await run();
  } finally {
    await signal(server, pid, "CONT");
  }
}

test("G-01 an attempt in flight excludes a later one, although a wait was granted between them", async () => {
  await using provider = providerOf(server, PATIENT);
  await using one = createLocks({ provider, ttlMs: 30_000 });
  await using two = createLocks({ provider, ttlMs: 30_000 });
  await using remote = createLocks({ provider: providerOf(server) });
  const pid = await openSession(provider, 30_000);
  const held = await remote.acquire("a");
  const waited = one.acquire("a");
  await until("it waits", async () => (await remote.inspect("a")).waiters === 1);
  const attempts = await whilePaused(pid, async () => {
    const first = two.tryAcquire("a");
    await held.release();
    await (await waited).release();
    return [first, one.tryAcquire("a")];
  });
  expect((await Promise.all(attempts)).filter(Boolean)).toHaveLength(1);
});

test("G-04 a reader's token exceeds that of a writer that followed an aborted reader", async () => {
  await using provider = providerOf(server, PATIENT);
  const first = await take(provider, request("b", READER));
  // A reader that joins a held lock checks for waiters on this session.
  const pid = await openSession(provider, 100_000);
  const [writer, reader] = await whilePaused(pid, async () => {
    const controller = new AbortController();
    const aborted = provider.tryAcquire(request("b", { ...READER, signal: controller.signal }));
    controller.abort();
    await faultOf(aborted);
    await releaseLock(provider, first);
    const writer = await provider.tryAcquire(request("b"));
    if (writer.granted) await releaseLock(provider, writer);
    return [writer, take(provider, request("b", READER))] as const;
  });
  const writerToken = writer.granted ? writer.fencingToken : undefined;
  expect((await reader).fencingToken).toBeGreaterThan(writerToken ?? 0n);
});
