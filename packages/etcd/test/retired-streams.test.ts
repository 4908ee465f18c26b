import { createLocks, type LockManager } from "@holdfast/core";
import { startEtcd, startFaultProxy } from "@holdfast/test-servers";
import { Etcd3 } from "etcd3";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { OpenedClients } from "../src/driver/endpoints.ts";
import { Watches } from "../src/driver/watches.ts";
import { type EtcdOptions, etcd } from "../src/index.ts";
import { EtcdContents } from "./etcd-contents.ts";
import { delayNext, GatedClient } from "./gated-client.ts";
import { shortTimerClock } from "./short-timer-clock.ts";

/** With this TTL and `shortTimerClock`, a waiter never polls, so only its watcher can wake it. */
const TTL_MS = 256_000;
const POLL = { timeout: 10_000 };

const server = await startEtcd();
const contents = new EtcdContents(server);
const holder = createLocks({ provider: etcd({ hosts: server.url }), ttlMs: TTL_MS });
afterAll(async () => {
  await holder.close({ timeoutMs: 100 });
  await server.stop();
});

/** A watcher stays on the server until its stream is closed, so this count also reveals a leaked stream. */
function expectWatcherCount(count: number): Promise<void> {
  return expect.poll(() => contents.watchers(), POLL).toBe(count);
}

async function open(source: EtcdOptions): Promise<LockManager> {
  await expectWatcherCount(0);
  const provider = etcd({ ...source, clock: shortTimerClock(), connectTimeoutMs: 2_000 });
  const locks = createLocks({ provider, ttlMs: TTL_MS });
  onTestFinished(async () => void (await locks.close({ timeoutMs: 100 })));
  return locks;
}

/** Makes `locks` wait for a held lock. Returns a function that releases the lock and expects the wake-up. */
async function startWaiter(locks: LockManager, name: string): Promise<() => Promise<void>> {
  const held = await holder.acquire(name);
  let outcome: unknown = "waiting";
  void locks
    .using(name, () => "granted", { waitMs: TTL_MS })
    .catch((error: unknown) => error)
    .then((result) => {
      outcome = result;
    });
  await expect.poll(() => holder.inspect(name), POLL).toMatchObject({ waiters: 1 });
  return async () => {
    await held.release();
    await expect.poll(() => outcome, POLL).toBe("granted");
  };
}

test.each(["hosts", "client"])(
  "G-07 with %s, a new waiter is woken after the calls have left a silent connection",
  async (form) => {
    const route = await startFaultProxy({ target: server });
    onTestFinished(() => route.close());
    const endpoint = await startFaultProxy({ target: route });
    onTestFinished(() => endpoint.close());
    const hosts = `http://${endpoint.host}:${endpoint.port}`;
    const client = form === "client" ? new Etcd3({ hosts }) : undefined;
    onTestFinished(() => client?.close());
    const locks = await open(client ? { client } : { hosts: [hosts, server.url] });
    // This waiter keeps the first stream from closing as idle.
    await startWaiter(locks, `standby with ${form}`);
    await expectWatcherCount(1);
    endpoint.redirect(server);
    route.blackHole();
    await locks.using("free", () => undefined);
    const wake = await startWaiter(locks, `job with ${form}`);
    await wake();
  },
);

test("G-14 after each of several stalls, the retired stream wakes its last waiter and then closes", async () => {
  const client = new GatedClient(server.url);
  onTestFinished(() => client.close());
  const locks = await open({ client });
  let wakeEarlier = await startWaiter(locks, "before the stalls");
  await expectWatcherCount(1);
  for (const stallCount of [1, 2, 3]) {
    void delayNext(client, "beforeTxn", () => true);
    await locks.using("free", () => undefined);
    const wakeLater = await startWaiter(locks, `after stall ${stallCount}`);
    await expectWatcherCount(2);
    await wakeEarlier();
    await expectWatcherCount(1);
    // Closing the stream at once would have made the earlier waiter watch again.
    expect(client.watchRequests).toHaveLength(1 + stallCount);
    wakeEarlier = wakeLater;
  }
  await wakeEarlier();
  await expectWatcherCount(0);
});

test("G-14 a stream without listeners closes when it is retired", async () => {
  await expectWatcherCount(0);
  const client = new Etcd3({ hosts: server.url });
  onTestFinished(() => client.close());
  const clock = shortTimerClock();
  clock.delayMsMax = 0;
  const watches = new Watches(new OpenedClients([server.url], async () => [client]), clock);
  const stop = watches.watch({ key: Buffer.from("idle") }, "1", () => undefined);
  await expectWatcherCount(1);
  stop();
  watches.retire();
  await expectWatcherCount(0);
});
