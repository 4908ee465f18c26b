import { randomUUID } from "node:crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type AcquireOptions,
  createLocks,
  type LeaseSet,
  type LockManager,
  type LockProvider,
  type ManagedLease,
  type ManualClock,
  manualClock,
  memory,
} from "../../src/index.ts";
import type { AcquireRequest } from "../../src/provider.ts";
import { refusedConnection, settled, unknownFault } from "../support/faulty-provider.ts";
import { after } from "../support/two-clients.ts";

/*
 * A name has no state before its first call, and none after its last. These runs begin with such names, and let other
 * calls, aborts and `close()` arrive while the first responses are slow or lost.
 */

const NAMES = ["m", "n"];
const { constantFrom: oneOf } = fc;

const request = fc.record({
  thereMs: oneOf(0, 1, 5, 40),
  backMs: oneOf(0, 1, 5, 40, 150, 700, 1_500),
  fault: oneOf("none", "none", "none", "none", "lost", "refused"),
});
const call = fc.record({
  isRemote: oneOf(false, false, true),
  atMs: oneOf(0, 2, 3, 10, 60, 130, 900),
  method: oneOf("using", "using", "tryUsing", "usingAll"),
  mode: oneOf<AcquireOptions[]>({}, {}, { shared: true }, { atMost: 2 }),
  waitMs: oneOf(undefined, 0, 50, 1_000, 1_200),
  abortMs: oneOf(undefined, undefined, 1, 20),
  holdMs: oneOf(0, 30, 2_000),
});
const scenario = fc.record({
  requests: fc.array(request, { maxLength: 4 }),
  calls: fc.array(call, { minLength: 1, maxLength: 4 }),
  closeAtMs: oneOf(undefined, undefined, 3, 50, 300),
});
type ValueOf<Generator> = Generator extends fc.Arbitrary<infer Value> ? Value : never;

/** A client of the backend whose first single attempts follow the plan. Closing it leaves the backend open. */
function clientOf(
  backend: LockProvider,
  clock: ManualClock,
  plan: readonly ValueOf<typeof request>[],
): LockManager {
  const planned = plan.values();
  const tryAcquire = async (sent: AcquireRequest) => {
    const { thereMs = 1, backMs = 1, fault = "none" } = planned.next().value ?? {};
    await after(clock, thereMs);
    if (fault === "refused") throw refusedConnection();
    const response = await backend.tryAcquire(sent);
    await after(clock, backMs);
    if (fault === "lost") throw unknownFault();
    return response;
  };
  const provider = new Proxy(backend, {
    get(target, key) {
      if (key === Symbol.asyncDispose) return async () => undefined;
      if (key === "tryAcquire") return tryAcquire;
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
  return createLocks({ provider, random: { holderId: randomUUID, fraction: () => 0.5 } });
}

/** Records the holders of `n` that overlap, and the tokens that do not rise. */
class Holders {
  readonly problems: string[] = [];
  readonly #modes = new Map<ManagedLease, AcquireOptions>();
  #token = 0n;

  async hold(lease: ManagedLease, mode: AcquireOptions, work: Promise<void>): Promise<void> {
    const isExclusive = ({ shared, atMost }: AcquireOptions) => !shared && !atMost;
    const others = [...this.#modes].filter(([other]) => other.validForMs > 0);
    const capacity = mode.shared ? Number.POSITIVE_INFINITY : (mode.atMost ?? 1);
    if (others.length >= capacity || others.some(([, other]) => isExclusive(other))) {
      this.problems.push("overlap");
    }
    const { fencingToken = 0n } = lease;
    if (isExclusive(mode) && fencingToken <= this.#token) this.problems.push("falling token");
    if (isExclusive(mode)) this.#token = fencingToken;
    this.#modes.set(lease, mode);
    await work;
    this.#modes.delete(lease);
  }
}

function limitMsOf({ method, waitMs, abortMs }: ValueOf<typeof call>): number {
  const timeoutMs = method === "tryUsing" || !waitMs ? Number.POSITIVE_INFINITY : waitMs;
  return Math.min(timeoutMs, abortMs ?? timeoutMs);
}

async function run({ requests, calls, closeAtMs }: ValueOf<typeof scenario>): Promise<void> {
  const clock = manualClock();
  const backend = memory({ clock });
  const [local, remote] = [clientOf(backend, clock, requests), clientOf(backend, clock, [])];
  const holders = new Holders();
  const start = async (planned: ValueOf<typeof call>): Promise<void> => {
    const { isRemote, atMs, method, mode, waitMs, abortMs, holdMs } = planned;
    await after(clock, atMs);
    const controller = new AbortController();
    if (abortMs !== undefined) clock.setTimer(abortMs, () => controller.abort());
    const options = { ...mode, waitMs, signal: abortMs ? controller.signal : undefined };
    const startedAtMs = clock.monotonicMs();
    let waitedMs: number | undefined;
    const work = (held: ManagedLease | LeaseSet): Promise<void> => {
      waitedMs = clock.monotonicMs() - startedAtMs;
      const lease = "leases" in held ? (held.leases[1] as ManagedLease) : held;
      return holders.hold(lease, mode, after(clock, holdMs));
    };
    const locks = isRemote ? remote : local;
    const { error } = await settled(
      method === "usingAll"
        ? locks.usingAll(NAMES, work, options)
        : locks[method]("n", work, options),
    );
    waitedMs ??= clock.monotonicMs() - startedAtMs;
    // A set rounds the rest of its `waitMs` up to whole milliseconds.
    if (Math.floor(waitedMs) > limitMsOf(planned)) holders.problems.push("late");
    if (error !== undefined && error.code === undefined) holders.problems.push(error.message);
  };
  let openCount = calls.length;
  for (const planned of calls) void start(planned).then(() => (openCount -= 1));
  if (closeAtMs !== undefined) clock.setTimer(closeAtMs, () => void local.close());
  for (let count = 0; openCount > 0 && count < 30; count += 1) await clock.advance(1_000);
  // Late responses arrive within this time, and a forgotten lock would outlast it.
  await clock.advance(2_000);
  const states = await Promise.all(NAMES.map((name) => remote.inspect(name)));
  expect({ openCount, problems: holders.problems }).toEqual({ openCount: 0, problems: [] });
  expect(states).toMatchObject(NAMES.map(() => ({ held: false, waiters: 0 })));
  for (const locks of [local, remote]) expect(await locks.whenIdle({ timeoutMs: 0 })).toBe(true);
}

test("G-01 G-09 G-20 calls for fresh names exclude each other, end on time and leave nothing behind", async () => {
  await fc.assert(fc.asyncProperty(scenario, run), { numRuns: 500, seed: 1 });
});
