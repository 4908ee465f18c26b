import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, onTestFinished, test } from "vitest";
import { createLocks, type LockManager, systemRandom } from "../../src/index.ts";
import { fractions } from "../support/fractions.ts";
import { type ClientOptions, DatedService } from "./dated-service.ts";

const FOREVER = { waitMs: 3_600_000 };

/** Processes on one service, whose requests take 4 to 20 ms. */
class Fleet {
  readonly service = new DatedService();
  /** The processes that have held the lock, in order. */
  readonly served: number[] = [];
  readonly #processes: LockManager[] = [];
  readonly #random = { holderId: () => systemRandom.holderId(), fraction: fractions(1) };

  constructor() {
    let count = 0;
    this.service.delayMs = () => 2 + (count++ % 9);
    onTestFinished(async () => {
      await this.service.run(Promise.all(this.#processes.map((locks) => locks.close())));
    });
  }

  open(options: ClientOptions = {}): LockManager {
    const random = this.#random;
    const provider = this.service.open({ commandTimeoutMs: 2_000, random, ...options });
    const locks = createLocks({ provider, random, localHandoffMax: 0 });
    this.#processes.push(locks);
    return locks;
  }

  /** Starts a process that holds the lock for `holdMs`, `turnCount` times. */
  start(id: number, { holdMs = 0, turnCount = 1, options = {} as ClientOptions } = {}): void {
    const locks = this.open(options);
    const hold = (): Promise<void> => {
      this.served.push(id);
      return this.service.sleep(holdMs);
    };
    const run = async (): Promise<void> => {
      for (let turn = 0; turn < turnCount; turn += 1) await locks.using("job", hold, FOREVER);
    };
    // Closing the process rejects its wait.
    run().catch(() => undefined);
  }

  /** Makes every write conflict, and delays each request and each response by `delayMs`. */
  forceConflicts(delayMs: number): void {
    const { service } = this;
    service.delayMs = () => {
      const stored = service.rows.get("job");
      if (stored) service.rows.set("job", { ...stored, version: -service.requestCount });
      return delayMs;
    };
  }

  /** Advances time until the condition holds, and returns false if that takes longer than `limitMs`. */
  async advance(limitMs: number, isDone = (): boolean => false): Promise<boolean> {
    for (let passedMs = 0; passedMs < limitMs && !isDone(); passedMs += 10) {
      await nextTurn();
      await this.service.clock.advance(10);
    }
    return isDone();
  }
}

/** Holds a lock while one process waits. Returns the waiter's requests, and how long the released lock stayed unused. */
async function handOff(holdMs: number, options: ClientOptions = {}) {
  const fleet = new Fleet();
  const { service } = fleet;
  service.delayMs = () => 0;
  const advanceMillisecond = async (): Promise<void> => {
    await service.clock.advance(1);
    await nextTurn();
  };
  const lease = await fleet.open().acquire("job");
  fleet.start(0, { options });
  await nextTurn();
  const requestsBefore = service.requestCount;
  for (const _ of ids(holdMs)) await advanceMillisecond();
  const requestCount = service.requestCount - requestsBefore;
  await lease.release();
  let unusedMs = 0;
  for (; fleet.served.length === 0; unusedMs += 1) await advanceMillisecond();
  return { requestCount, unusedMs };
}

function ids(count: number, from = 0): number[] {
  return Array.from({ length: count }, (_, at) => from + at);
}

describe("the first waiter", () => {
  test.each([100, 200, 400, 430, 460, 800, 1_000])(
    "gets the lock within a sixteenth of a hold of %i ms",
    async (holdMs) => {
      expect((await handOff(holdMs)).unusedMs).toBeLessThanOrEqual(holdMs / 16);
    },
  );

  test("G-14 sends at most 120 requests before it slows to the rate of a long wait", async () => {
    const [early, late] = [await handOff(1_600), await handOff(3_600)];
    expect(early.requestCount).toBeLessThanOrEqual(120);
    expect(late.requestCount - early.requestCount).toBeLessThanOrEqual(2 * 12);
  });

  test("does not poll more often than other waiters if the store sets its own intervals", async () => {
    const limits = { pollIntervalsMs: [25, 75, 150, 300, 600] };
    expect((await handOff(1_600, { limits })).requestCount).toBeLessThanOrEqual(24);
  });
});

describe("a fleet of waiting processes", () => {
  test("G-14 100 waiters cost few requests, keep the queue short and leave the holder its lease", async () => {
    const fleet = new Fleet();
    const { service } = fleet;
    const lease = await service.run(fleet.open().acquire("job"));
    for (const id of ids(100)) fleet.start(id, { holdMs: 1_000 });
    await fleet.advance(10_000);
    const [requestsBefore, putsBefore] = [service.requestCount, service.putCount];
    await fleet.advance(5_000);
    expect((service.requestCount - requestsBefore) / 5 / 100).toBeLessThanOrEqual(2);
    expect((service.putCount - putsBefore) / 5).toBeLessThanOrEqual(20);
    expect(await service.run(fleet.open().inspect("job"))).toMatchObject({ waiters: 8 });
    expect(await service.run(lease.release())).toBe("released");
    expect(await fleet.advance(1_000, () => fleet.served.length > 0)).toBe(true);
  });

  test("G-14 100 followers still cost few requests after 30 changes of leader", async () => {
    const fleet = new Fleet();
    const { service } = fleet;
    let resign = (): void => undefined;
    const lead = (signal: AbortSignal): Promise<void> => {
      fleet.served.push(0);
      return new Promise((resolve) => {
        resign = resolve;
        signal.addEventListener("abort", () => resolve());
      });
    };
    const campaign = async (locks: LockManager): Promise<void> => {
      for (;;) await locks.lead("job", ({ signal }) => lead(signal));
    };
    // Closing the process ends its campaign.
    for (const _ of ids(101)) campaign(fleet.open()).catch(() => undefined);
    await fleet.advance(5_000);
    for (const count of ids(30, 2)) {
      resign();
      expect(await fleet.advance(1_000, () => fleet.served.length === count)).toBe(true);
      await fleet.advance(500);
    }
    await fleet.advance(10_000);
    const [requestsBefore, putsBefore] = [service.requestCount, service.putCount];
    await fleet.advance(5_000);
    const { waiters } = await service.run(fleet.open().inspect("job"));
    expect((service.requestCount - requestsBefore) / 5 / 100).toBeLessThanOrEqual(2);
    // Eight waiters write every second, and four every other second. Nearly every write conflicts once.
    expect((service.putCount - putsBefore) / 5).toBeLessThanOrEqual(24);
    expect(waiters).toBeLessThanOrEqual(12);
    expect(fleet.served).toHaveLength(31);
  });

  test("G-14 100 simultaneous attempts are refused without rewriting the row", async () => {
    const fleet = new Fleet();
    const { service } = fleet;
    const attempts = ids(100).map(() => fleet.open().tryAcquire("job"));
    const leases = (await service.run(Promise.all(attempts))).filter((lease) => lease);
    expect(leases).toHaveLength(1);
    expect(service.putCount).toBe(100);
    await service.run(leases[0]?.release());
  });

  test("a single attempt only reads a lock whose queue was full, and acquires it once it is free", async () => {
    const fleet = new Fleet();
    const { service } = fleet;
    const lease = await service.run(fleet.open().acquire("job"));
    fleet.start(0);
    await fleet.advance(500);
    const locks = fleet.open({ maxQueued: 1 });
    await service.run(locks.inspect("job"));
    service.throttled.add("job");
    expect(await service.run(locks.tryAcquire("job"))).toBeUndefined();
    service.throttled.clear();
    await service.run(lease.release());
    await fleet.advance(1_000);
    expect(await service.run(locks.tryUsing("job", () => "done"))).toMatchObject({ value: "done" });
  });

  test("a waiter outside the queue writes nothing when it gives up", async () => {
    const fleet = new Fleet();
    const { service } = fleet;
    await service.run(fleet.open().acquire("job"));
    fleet.start(0);
    await fleet.advance(500);
    const waiting = fleet.open({ maxQueued: 1 }).acquire("job", { waitMs: 500 });
    const failure = expect(waiting).rejects.toMatchObject({ code: "WAIT_TIMEOUT" });
    const isReleased = (): boolean =>
      service.rows.get("job")?.row.body.includes('"release"') === true;
    expect(await fleet.advance(1_000, isReleased)).toBe(false);
    await failure;
  });

  test.each([
    { options: {}, orderedCount: 8 },
    { options: { maxQueued: 12 }, orderedCount: 12 },
  ])(
    "G-07 the first $orderedCount waiters are served in order, and then all others",
    async ({ options, orderedCount }) => {
      const fleet = new Fleet();
      const { service } = fleet;
      const holder = fleet.open();
      const lease = await service.run(holder.acquire("job"));
      for (const id of ids(16)) {
        fleet.start(id, { options });
        await fleet.advance(400);
      }
      await fleet.advance(4_000);
      expect(await service.run(holder.inspect("job"))).toMatchObject({ waiters: orderedCount });
      await service.run(lease.release());
      expect(await fleet.advance(10_000, () => fleet.served.length === 16)).toBe(true);
      expect(fleet.served.slice(0, orderedCount)).toEqual(ids(orderedCount));
    },
  );

  test.each([
    { queuedCount: 0, putCount: 8 },
    { queuedCount: 1, putCount: 3 },
  ])(
    "G-07 a writer behind $queuedCount waiters backs off after $putCount conflicts",
    async ({ queuedCount, putCount }) => {
      const fleet = new Fleet();
      const { service } = fleet;
      await service.run(fleet.open().acquire("job", { shared: true }));
      for (const id of ids(queuedCount)) fleet.start(id);
      await fleet.advance(500);
      const writer = fleet.open();
      await service.run(writer.inspect("job"));
      // Every write conflicts. Requests take no time, and the first backoff lasts at least 25 ms.
      fleet.forceConflicts(0);
      const putsBefore = service.putCount;
      writer.acquire("job", FOREVER).catch(() => undefined);
      for (const _ of ids(20)) await nextTurn();
      service.delayMs = () => 0;
      expect(service.putCount - putsBefore).toBe(putCount);
    },
  );

  test("G-14 a distant writer whose writes all conflict stays within its command timeout", async () => {
    const fleet = new Fleet();
    const { service } = fleet;
    await service.run(fleet.open().acquire("job", { shared: true, ttlMs: 600_000 }));
    const writer = fleet.open();
    await service.run(writer.inspect("job"));
    // A round trip takes 160 ms.
    fleet.forceConflicts(80);
    const connectsBefore = service.connectCount;
    writer.acquire("job", FOREVER).catch(() => undefined);
    await fleet.advance(15_000);
    service.delayMs = () => 0;
    expect(service.connectCount).toBe(connectsBefore);
  });

  test("G-07 the readers of one process do not displace those of another from the queue", async () => {
    const fleet = new Fleet();
    const { service } = fleet;
    const writer = fleet.open();
    const lease = await service.run(writer.acquire("doc"));
    let readCount = 0;
    const read = (): Promise<void> => {
      readCount += 1;
      return service.sleep(500);
    };
    const reads = [fleet.open(), fleet.open()].flatMap((locks) =>
      ids(12).map(() => locks.using("doc", read, { shared: true, ...FOREVER })),
    );
    await fleet.advance(10_000);
    expect(await service.run(writer.inspect("doc"))).toMatchObject({ waiters: 24 });
    await service.run(lease.release());
    expect(await fleet.advance(300, () => readCount === 24)).toBe(true);
    await service.run(Promise.all(reads));
  });

  test.each([
    { kind: "readers", options: { shared: true } },
    { kind: "semaphore holders", options: { atMost: 30 } },
  ])("G-07 $kind that arrive one by one count as one process", async ({ options }) => {
    const fleet = new Fleet();
    const { service } = fleet;
    const [holder, web, batch] = [fleet.open(), fleet.open(), fleet.open()];
    const lease = await service.run(holder.acquire("doc"));
    const order: string[] = [];
    const calls: Promise<unknown>[] = [];
    const share = (label: string): void =>
      void calls.push(web.using("doc", () => order.push(label), options));
    for (const _ of ids(12)) {
      share("earlier");
      await fleet.advance(20);
    }
    calls.push(batch.using("doc", () => order.push("writer")));
    await fleet.advance(150);
    for (const _ of ids(10)) share("later");
    await fleet.advance(100);
    await service.run(lease.release());
    await service.run(Promise.all(calls));
    expect(order.indexOf("writer")).toBeLessThan(order.indexOf("later"));
  });

  test.each([
    { processCount: 12, holdMs: 200 },
    { processCount: 12, holdMs: 2_000 },
  ])(
    "G-07 none of $processCount processes that hold for $holdMs ms waits for more than one and a half rounds",
    async ({ processCount, holdMs }) => {
      const fleet = new Fleet();
      const { served } = fleet;
      const turnCount = Number.POSITIVE_INFINITY;
      for (const id of ids(processCount)) fleet.start(id, { holdMs, turnCount });
      expect(await fleet.advance(200_000, () => served.length >= 3 * processCount)).toBe(true);
      // The waits that have not ended count too.
      const waits = [...served, ...ids(processCount)].map(
        (id, at) => Math.min(at, served.length) - served.slice(0, at).lastIndexOf(id) - 1,
      );
      expect(Math.max(...waits)).toBeLessThanOrEqual(1.5 * processCount);
    },
  );

  test("G-07 a caller whose waits keep timing out gets into a queue that is always full", async () => {
    const fleet = new Fleet();
    const competitor = {
      holdMs: 50,
      turnCount: Number.POSITIVE_INFINITY,
      options: { maxQueued: 1_000 },
    };
    for (const id of ids(14)) fleet.start(id, competitor);
    await fleet.advance(3_000);
    const locks = fleet.open();
    let timeoutCount = 0;
    const attempt = () => locks.using("job", () => true, { waitMs: 3_000 }).catch(() => false);
    while (timeoutCount < 10 && !(await fleet.service.run(attempt()))) timeoutCount += 1;
    expect(timeoutCount).toBeGreaterThan(0);
    expect(timeoutCount).toBeLessThan(10);
  });

  test.each([
    { competitors: "processes that return at once", options: {} },
    { competitors: "processes that always join the queue", options: { maxQueued: 1_000 } },
  ])("G-07 no waiter starves beside $competitors", async ({ options }) => {
    const fleet = new Fleet();
    const turnCount = Number.POSITIVE_INFINITY;
    for (const id of ids(12)) fleet.start(id, { holdMs: 50, turnCount, options });
    await fleet.advance(3_000);
    const late = ids(4, 100);
    for (const id of late) fleet.start(id, { holdMs: 50 });
    const before = fleet.served.length;
    expect(await fleet.advance(60_000, () => late.every((id) => fleet.served.includes(id)))).toBe(
      true,
    );
    // The queue has at most 8 entries beyond the limit. Each costs 16 turns, and then the waiter passes through the queue.
    expect(fleet.served.length - before).toBeLessThanOrEqual(8 * 16 + 16);
  });
});
