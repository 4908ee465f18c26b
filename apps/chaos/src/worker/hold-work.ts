import type { TrackedHolding } from "./tracked-holding.ts";
import type { WorkerHost } from "./worker-host.ts";

/** The maximum hold time as a fraction of the TTL, and the number of writes during the hold. */
interface Pace {
  readonly shareMax: number;
  readonly writeCount: number;
}

const QUICK: Pace = { shareMax: 0.005, writeCount: 1 };
const SLOW: Pace = { shareMax: 0.5, writeCount: 3 };
/** Can exceed the TTL, so it depends on renewals. */
const OVERLONG: Pace = { shareMax: 2, writeCount: 4 };
const QUICK_CHANCE = 0.9;
const OVERLONG_CHANCE = 0.3;
const RENEW_CHANCE = 0.2;

interface WorkOptions {
  readonly host: WorkerHost;
  readonly ttlMs: number;
  readonly isRenewed: boolean;
}

/** Simulates a critical section: sleeps, checks that the lock is still valid, and accesses the resource. */
export async function work(
  tracked: TrackedHolding,
  { host, ttlMs, isRenewed }: WorkOptions,
): Promise<void> {
  const { shareMax, writeCount } = paceOf(host, isRenewed);
  for (let count = 0; count < writeCount && !tracked.isOver && !host.isClosing; count += 1) {
    await host.sleep((host.random.fraction() * shareMax * ttlMs) / writeCount);
    if (shareMax >= SLOW.shareMax && host.random.chance(RENEW_CHANCE)) await renew(tracked);
    if (!host.isClosing) await increment(tracked, host);
  }
}

function paceOf({ random }: WorkerHost, isRenewed: boolean): Pace {
  if (random.chance(QUICK_CHANCE)) return QUICK;
  return isRenewed && random.chance(OVERLONG_CHANCE) ? OVERLONG : SLOW;
}

async function renew(tracked: TrackedHolding): Promise<void> {
  if (!tracked.isOver) await tracked.holding.renew?.();
}

/** Increments the counter with a read and a write, so overlapping holders lose updates. Shared holders only read. */
async function increment(tracked: TrackedHolding, host: WorkerHost): Promise<void> {
  const { recorder, resource } = host;
  if (!mayWrite(tracked, host)) return;
  const { ids, token, kind } = tracked;
  const isShared = kind.units !== undefined;
  const { name } = ids;
  const fencing = token === undefined ? {} : { token };
  recorder.record({ ...ids, operation: "read", phase: "invoke", ...fencing });
  const read = await resource.send({ name, isShared, ...fencing });
  const phase = read.isAccepted ? "ok" : "fail";
  recorder.record({ ...ids, operation: "read", phase, value: read.value });
  if (isShared || !read.isAccepted || !mayWrite(tracked, host)) return;
  recorder.record({ ...ids, operation: "write", phase: "invoke", ...fencing });
  const write = await resource.send({ name, ...fencing, value: read.value + 1 });
  recorder.record({
    ...ids,
    operation: "write",
    phase: write.isAccepted ? "ok" : "fail",
    ...fencing,
  });
}

function mayWrite(tracked: TrackedHolding, { reportProblem }: WorkerHost): boolean {
  const isAllowed = tracked.mayWrite();
  if (tracked.isLossUnsignalled)
    reportProblem("untold", `${tracked.ids.hold} was lost, but its signal had not aborted`);
  return isAllowed;
}
