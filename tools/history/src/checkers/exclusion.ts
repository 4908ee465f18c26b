import type { HistoryEvent } from "../history-event.ts";
import { type Belief, excludeEachOther, type Hold, holdsOf } from "../hold.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import type { Violation } from "../violation.ts";

/** The smallest fraction of `minHoldMs` that elapses if the backend's clock runs fast or is adjusted slightly. */
const KEPT_SHARE = 0.97;

/**
 * Reports a lease that overlaps an exclusive lease, and semaphore holders with a limit of at most n that hold more than
 * n permits together.
 *
 * A holder relies on its lock from the grant until the lease expires, the holder requests the release, the loss is
 * reported or the process crashes. A minimum hold extends this interval past the release. Each hold that starts too
 * early produces one violation.
 */
export function checkExclusion(history: readonly HistoryEvent[]): readonly Violation[] {
  const beliefs = holdsOf(history).flatMap((hold) => [...hold.believed, ...minimumHoldOf(hold)]);
  beliefs.sort((one, other) => one.startNs - other.startNs);
  const present = new Map<string, readonly Belief[]>();
  return beliefs.flatMap((belief) => {
    const { name } = belief.hold;
    const others = (present.get(name) ?? []).filter(({ endNs }) => belief.startNs < endNs);
    present.set(name, [...others, belief]);
    const competitors = others.filter(({ hold }) => excludeEachOther(hold, belief.hold));
    const [first, ...more] = competitors;
    if (first === undefined) return overCapacity(belief, others);
    return [overlap(more.reduce(longer, first), belief)];
  });
}

/** Returns the part of a minimum hold that remains after the release. */
function minimumHoldOf(hold: Hold): readonly Belief[] {
  const { atNs = 0, minHoldMs = 0 } = hold.requested ?? {};
  const endNs = atNs + minHoldMs * KEPT_SHARE * 1e6;
  return hold.calls.flatMap(({ invoke: { operation, atNs: startNs }, end }) => {
    if (operation !== "release" || end?.phase !== "ok" || endNs <= startNs) return [];
    return [{ startNs, endNs, hold, from: end }];
  });
}

function longer(one: Belief, other: Belief): Belief {
  return other.endNs > one.endNs ? other : one;
}

/** Reports a hold that exceeds a semaphore's limit, counting the holders with the same or a lower limit. */
function overCapacity(belief: Belief, others: readonly Belief[]): readonly Violation[] {
  const limitOf = ({ hold }: Belief): number => hold.share?.atMost ?? 1;
  const all = [...others, belief];
  for (const limit of new Set(all.map(limitOf))) {
    if (limit < limitOf(belief)) continue;
    const inside = all.filter((one) => limitOf(one) <= limit);
    const units = inside.reduce((sum, { hold }) => sum + (hold.share?.units ?? 1), 0);
    if (units <= limit) continue;
    const who = inside.map(({ hold }) => hold.hold).join(", ");
    return [violation(belief, `${who} rely on ${units} of ${limit} permits`, inside)];
  }
  return [];
}

function overlap(one: Belief, other: Belief): Violation {
  const lastsNs = Math.min(one.endNs, other.endNs) - other.startNs;
  const lasts = Number.isFinite(lastsNs) ? `for ${inMilliseconds(lastsNs)}` : "indefinitely";
  const message = `${one.hold.hold} and ${other.hold.hold} both rely on the lock ${lasts}`;
  return violation(other, message, [one, other]);
}

function violation({ hold }: Belief, message: string, proof: readonly Belief[]): Violation {
  return {
    checker: "exclusion",
    name: hold.name,
    message,
    events: proof.map(({ from }) => from),
  };
}
