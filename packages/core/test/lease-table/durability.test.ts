import { expect, test } from "vitest";
import { createLocks, type ManagedLease } from "../../src/index.ts";
import {
  applyWrite,
  leaseTable,
  type Row,
  type RowWrite,
  type StoreConnection,
  type StoredRow,
  summarizeBody,
} from "../../src/lease-table.ts";
import { DatedService } from "./dated-service.ts";

/** Core reserves this many tokens for the local hand-offs of each grant. */
const TOKENS_PER_GRANT = 64n;

/** One row of a store that flushes only what `Durability` requires. */
class LazyRow {
  readonly time = new DatedService();
  current: StoredRow | undefined;
  /** What a crash would leave. */
  durable: StoredRow | undefined;
  readonly counts = { flushes: 0, grantingPolls: 0 };

  open() {
    const { clock } = this.time;
    const connection: StoreConnection = {
      isOpen: true,
      write: (writes) => this.time.sleep(1).then(() => writes.map((write) => this.#write(write))),
      read: (names) => this.time.sleep(1).then(() => names.map((name) => this.#row(name))),
      scan: async () => [],
      remove: async () => undefined,
      doctor: async () => [],
      close: () => undefined,
      destroy: () => undefined,
    };
    const classify = () => ({ kind: "permanent", reason: "TEST", text: "failed" }) as const;
    const store = { name: "lazy", schema: "", isPooled: false, skipsBlockedWrites: true, classify };
    const provider = leaseTable({ ...store, connect: async () => connection }, { clock });
    return createLocks({ provider, localHandoffMax: 0 });
  }

  isDurable({ fencingToken }: ManagedLease): boolean {
    const holders = this.durable ? summarizeBody(this.durable.body).holders : [];
    return holders.some(({ token }) => BigInt(token) * TOKENS_PER_GRANT === fencingToken);
  }

  #write(write: RowWrite): Row {
    const { name, durability = "always" } = write;
    const { body = "", freeAt = 0 } = this.current ?? {};
    if (typeof durability === "object") {
      const isBlocked = body.includes(durability.entry) && !body.includes(durability.release);
      if (isBlocked) return { ...this.#row(name), isSkipped: true };
      this.counts.grantingPolls += 1;
    }
    this.current = applyWrite(this.current, write, this.time.clock.wallMs() * 1_000);
    const wasFree = freeAt <= this.current.stamp;
    const mayBeUndone = durability === "never" || (durability === "if-free" && !wasFree);
    if (!mayBeUndone) {
      this.durable = this.current;
      this.counts.flushes += 1;
    }
    return { ...this.#row(name), mayBeUndone };
  }

  #row(name: string): Row {
    const { format = 0, body = "" } = this.current ?? {};
    return { name, format, body, nowUs: this.time.clock.wallMs() * 1_000 };
  }
}

test("G-01 a grant that the client did not expect is durable before its caller sees it", async () => {
  const row = new LazyRow();
  const first = await row.time.run(row.open().acquire("a"));
  const refused = row.open();
  expect(await row.time.run(refused.tryAcquire("a"))).toBeUndefined();
  await row.time.run(first.release());
  expect(row.isDurable(await row.time.run(refused.acquire("a")))).toBe(true);
});

test("G-01 under contention, every grant is durable, and hardly anything else is flushed", async () => {
  const row = new LazyRow();
  const durables: boolean[] = [];
  const compete = async (): Promise<void> => {
    const locks = row.open();
    for (let turn = 0; turn < 25; turn += 1) {
      await locks.using("a", (lease) => {
        durables.push(row.isDurable(lease));
        return row.time.sleep(3);
      });
    }
  };
  await row.time.run(Promise.all(Array.from({ length: 4 }, compete)));
  expect(durables).toEqual(Array(100).fill(true));
  expect(row.counts.flushes).toBeLessThanOrEqual(105);
  expect(row.counts.grantingPolls).toBeGreaterThan(50);
});

test("a release that a crash undoes ends with its TTL, and the next token is higher", async () => {
  const row = new LazyRow();
  const first = await row.time.run(row.open().acquire("a", { ttlMs: 1_000 }));
  await row.time.run(first.release());
  row.current = row.durable;
  const other = row.open();
  expect(await row.time.run(other.tryAcquire("a"))).toBeUndefined();
  const next = await row.time.run(other.acquire("a", { waitMs: 1_200 }));
  expect([row.isDurable(next), next.fencingToken > first.fencingToken]).toEqual([true, true]);
});
