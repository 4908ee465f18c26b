import type { LeaseTableProvider } from "@holdfast/core/lease-table";
import {
  type LaunchedServer,
  type ServerAddress,
  startFaultProxy,
  until,
} from "@holdfast/test-servers";
import { describe, expect, onTestFinished, test } from "vitest";
import { findingsOf, locksOn } from "./clients.ts";

/** A primary and a replica that is connected to it. They stop with the test that started them. */
export interface ReplicatedPair {
  readonly primary: LaunchedServer;
  readonly replica: LaunchedServer;
  /** Stops the replica from receiving further writes. */
  disconnect(): Promise<unknown>;
  open(address: ServerAddress): LeaseTableProvider;
  promote(): Promise<unknown>;
}

const LONG = { ttlMs: 120_000 };

/** Registers the tests for replicas and failover of an SQL store. */
export function testFailover(
  name: string,
  start: (isSynchronous: boolean) => Promise<ReplicatedPair>,
): void {
  describe(`${name}: replication`, { timeout: 180_000 }, () => {
    test("a replica grants nothing, and a synchronous failover keeps every grant", async () => {
      const { primary, replica, disconnect, open, promote } = await start(true);
      const endpoint = await startFaultProxy({ target: primary.address });
      onTestFinished(() => endpoint.close());
      const locks = locksOn(open(endpoint));
      const lease = await locks.acquire("held", LONG);
      const other = locksOn(open(replica.address));
      await expect(other.tryAcquire("free")).rejects.toThrow("read-only");
      expect(await findingsOf(open(replica.address))).toContain("error: the server is read-only");
      expect(await findingsOf(open(primary.address))).not.toContain("asynchronous");

      await disconnect();
      await expect(locks.tryAcquire("unreplicated")).rejects.toMatchObject({
        code: "BACKEND_UNAVAILABLE",
      });
      await primary.kill();
      await promote();
      endpoint.redirect(replica.address);

      expect(await other.tryAcquire("held")).toBeUndefined();
      await expect.poll(() => lease.renew(), { timeout: 20_000 }).toBeGreaterThan(0);
      expect(await lease.release()).toBe("released");
      expect((await other.acquire("held")).fencingToken).toBeGreaterThan(lease.fencingToken);
    });

    test("a lagging replica rejects an attempt instead of reporting a free lock as held", async () => {
      const { primary, replica, disconnect, open } = await start(false);
      const lease = await locksOn(open(primary.address)).acquire("job", LONG);
      const stray = locksOn(open(replica.address));
      await expect
        .poll(() => stray.inspect("job"), { timeout: 30_000 })
        .toMatchObject({ held: true });
      await disconnect();
      await lease.release();
      await expect(stray.tryAcquire("job")).rejects.toThrow("read-only");

      // After a request with an unknown outcome, an attempt starts with a read.
      const endpoint = await startFaultProxy({ target: primary.address });
      onTestFinished(() => endpoint.close());
      const switched = locksOn(open(endpoint));
      await switched.acquire("other", LONG);
      endpoint.drop("to-server");
      const attempt = switched.tryAcquire("job").catch((error: unknown) => error);
      await until("the request is lost", () => endpoint.traffic("to-server").lostBytes > 0);
      endpoint.redirect(replica.address);
      endpoint.reset();
      await endpoint.heal();
      expect(await attempt).toMatchObject({ code: "BACKEND_UNAVAILABLE" });
      await expect(switched.tryAcquire("job")).rejects.toThrow("read-only");
    });

    test("an asynchronous failover can lose a grant, and the next token is higher", async () => {
      const { primary, replica, disconnect, open, promote } = await start(false);
      const endpoint = await startFaultProxy({ target: primary.address });
      onTestFinished(() => endpoint.close());
      expect(await findingsOf(open(endpoint))).toContain("warning: replication is asynchronous");
      await disconnect();
      const lease = await locksOn(open(endpoint)).acquire("lost", LONG);
      await primary.kill();
      await promote();
      endpoint.redirect(replica.address);

      const second = await locksOn(open(endpoint)).tryAcquire("lost");
      expect(second?.fencingToken).toBeGreaterThan(lease.fencingToken);
      await expect(lease.renew()).rejects.toMatchObject({ code: "LEASE_LOST" });
    });
  });
}
