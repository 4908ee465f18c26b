import { expect, test } from "vitest";
import { Lease } from "./lease.ts";

const TTL_MS = 12_000;

function granted(): Lease {
  return new Lease("7", { ttlMs: TTL_MS, sentAtMs: 0, isOwn: false });
}

function keptAlive(lease: Lease, sentAtMs: number, raft_term: string): void {
  const header = { revision: "1", raft_term };
  lease.keptAlive({ sentAtMs, response: { header, ID: "7", TTL: "12" } });
}

function confirm(lease: Lease, sentAtMs: number, raft_term: string): void {
  lease.confirm({ sentAtMs, response: { header: { revision: "1", raft_term } } });
}

test("a keepalive counts from its request once a transaction of the same term confirms it", () => {
  const lease = granted();
  keptAlive(lease, 4_000, "2");
  expect(lease.provenAtMs).toBe(0);
  confirm(lease, 4_000, "2");
  expect(lease.provenAtMs).toBe(4_000);
});

test("G-01 G-02 a transaction from another Raft term does not confirm a keepalive, because the leader may have changed", () => {
  const lease = granted();
  keptAlive(lease, 4_000, "2");
  confirm(lease, 4_001, "3");
  expect(lease.provenAtMs).toBe(0);
});

test("G-01 G-02 a transaction that was sent before a keepalive does not confirm it", () => {
  const lease = granted();
  keptAlive(lease, 4_000, "2");
  confirm(lease, 3_999, "2");
  expect(lease.provenAtMs).toBe(0);
});

test("an older keepalive does not reduce the confirmed validity", () => {
  const lease = granted();
  keptAlive(lease, 4_000, "2");
  confirm(lease, 4_000, "2");
  keptAlive(lease, 3_000, "2");
  confirm(lease, 5_000, "2");
  expect(lease.provenAtMs).toBe(4_000);
});

test("a lease counts as fresh for a sixth of its TTL, and as possibly expired after the whole TTL", () => {
  const lease = granted();
  expect([lease.isFresh(1_999), lease.isFresh(2_000)]).toEqual([true, false]);
  expect([lease.mayHaveExpired(11_999), lease.mayHaveExpired(12_000)]).toEqual([false, true]);
});
