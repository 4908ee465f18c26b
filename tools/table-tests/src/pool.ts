import { setImmediate as nextTurn } from "node:timers/promises";
import type { LeaseTableProvider } from "@holdfast/core/lease-table";
import { expect, test } from "vitest";
import { locksOn } from "./clients.ts";
import { whileBlocked } from "./outages.ts";
import type { SubjectOptions, TableSubject } from "./subject.ts";

/** An application's SQL connection pool. It ends with the test that created it. */
export interface UserPool {
  open(options?: SubjectOptions): LeaseTableProvider;
  borrow(): Promise<{ query(text: string): Promise<unknown>; release(): void }>;
  /** The number of requests that wait for a connection. */
  waitingCount(): number;
}

/** Registers the tests for a store that borrows connections from the application's pool. */
export function testPool(subject: TableSubject, createPool: (size: number) => UserPool): void {
  const connect = () => locksOn(subject.open(subject.urlOf(subject.address)));

  test.each(["SELECT 1", "SELECT invalid"])(
    "a grant survives the rollback of a transaction left open after %s",
    async (statement) => {
      const pool = createPool(2);
      const locks = locksOn(pool.open());
      await locks.using("leaked", () => undefined);
      await locks.ping();
      await nextTurn();
      const careless = await pool.borrow();
      await careless.query("BEGIN");
      await careless.query(statement).catch(() => undefined);
      careless.release();
      (await locks.acquire(statement)).detach();
      await locks.close();
      for (const client of [await pool.borrow(), await pool.borrow()]) {
        await client.query("ROLLBACK");
        client.release();
      }
      expect(await connect().tryAcquire(statement)).toBeUndefined();
    },
  );

  test("a detached lease does not keep a connection", async () => {
    const pool = createPool(2);
    (await locksOn(pool.open()).acquire("detached", { ttlMs: 600_000 })).detach();
    for (const client of [await pool.borrow(), await pool.borrow()]) client.release();
    expect(await connect().inspect("detached")).toMatchObject({ held: true });
  });

  test("G-14 blocked statements leave the pool's last connection to the application", async () => {
    const pool = createPool(2);
    const locks = locksOn(pool.open({ commandTimeoutMs: 200, connectTimeoutMs: 5_000 }));
    await whileBlocked(subject, locks, async () => {
      const borrowed = pool.borrow();
      expect(await subject.blockedCount()).toBeLessThanOrEqual(1);
      expect(pool.waitingCount()).toBe(0);
      (await borrowed).release();
    });
  });

  testExhaustion(createPool);
}

function testExhaustion(createPool: (size: number) => UserPool): void {
  test("renewals continue while the application exhausts the pool", async () => {
    const pool = createPool(2);
    const lease = await locksOn(pool.open()).acquire("exhausted");
    const first = await pool.borrow();
    const second = pool.borrow();
    for (let count = 0; count < 3; count += 1) expect(await lease.renew()).toBeGreaterThan(0);
    expect(await lease.release()).toBe("released");
    // The release returns the reserved connection.
    (await second).release();
    first.release();
  });

  test("an exhausted pool causes a clear error, and the late connection is returned", async () => {
    const pool = createPool(2);
    const borrowed = [await pool.borrow(), await pool.borrow()];
    const provider = pool.open({ connectTimeoutMs: 50 });
    await expect(locksOn(provider).ping()).rejects.toThrow("the pool provided no connection");
    for (const client of borrowed) client.release();
    for (const client of [await pool.borrow(), await pool.borrow()]) client.release();
  });

  test("G-14 failed calls leave one request in the queue of an exhausted pool", async () => {
    const pool = createPool(2);
    const borrowed = [await pool.borrow(), await pool.borrow()];
    const locks = locksOn(pool.open({ connectTimeoutMs: 20 }));
    for (let count = 0; count < 5; count += 1)
      await expect(locks.ping()).rejects.toThrow("TIMEOUT");
    const waitingCount = pool.waitingCount();
    for (const client of borrowed) client.release();
    expect(waitingCount).toBe(1);
    await expect.poll(() => locks.ping()).toBeUndefined();
  });

  test("a call succeeds when the pool recovers after an earlier call timed out", async () => {
    const pool = createPool(2);
    const locks = locksOn(pool.open({ commandTimeoutMs: 1_000 }));
    await locks.ping();
    const borrowed = [await pool.borrow(), await pool.borrow()];
    await expect(locks.ping()).rejects.toThrow("the pool provided no connection");
    await nextTurn();
    const ping = locks.ping();
    await nextTurn();
    for (const client of borrowed) client.release();
    await expect(ping).resolves.toBeUndefined();
  });

  test("a pool of one connection is refused", () => {
    expect(() => createPool(1).open()).toThrow("at least 2 connections");
  });
}
