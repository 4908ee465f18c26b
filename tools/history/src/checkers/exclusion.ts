import type { HistoryEvent } from "../history-event.ts";
import { type Belief, excludeEachOther, type Hold, holdsOf } from "../hold.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import type { Violation } from "../violation.ts";

/** The least of a `minHoldMs` that a backend counts whose clock runs fast, or is set right by a little. */
const KEPT_SHARE = 0.97;

/**
 * At no instant does anybody rely on the same lock as one that is to be alone, nor do those who share it for at most n, or
 * fewer, hold more than n.
 *
 * A holder relies on it from the moment it is told of the grant until its validity is over, it asks for
 * the release, it is told of the loss or dies; a release may leave the name taken for longer. What lies outside is not
 * counted, so a correct lock is never blamed. One violation for each hold that begins while it may not.
 */
export function checkExclusion(history: readonly HistoryEvent[]): readonly Violation[] {
  const beliefs = holdsOf(history).flatMap((hold) => [...hold.believed, ...keptBy(hold)]);
  beliefs.sort((one, other) => one.startNs - other.startNs);
  const present = new Map<string, readonly Belief[]>();
  return beliefs.flatMap((belief) => {
    const { name } = belief.hold;
    const others = (present.get(name) ?? []).filter(({ endNs }) => belief.startNs < endNs);
    present.set(name, [...others, belief]);
    const rivals = others.filter(({ hold }) => excludeEachOther(hold, belief.hold));
    const [first, ...more] = rivals;
    if (first === undefined) return crowded(belief, others);
    return [overlap(more.reduce(longer, first), belief)];
  });
}

/** The time after a release that left the name taken. */
function keptBy(hold: Hold): readonly Belief[] {
  const { atNs = 0, minHoldMs = 0 } = hold.asked ?? {};
  const endNs = atNs + minHoldMs * KEPT_SHARE * 1e6;
  return hold.calls.flatMap(({ invoke: { operation, atNs: startNs }, end }) => {
    if (operation !== "release" || end?.phase !== "ok" || endNs <= startNs) return [];
    return [{ startNs, endNs, hold, from: end }];
  });
}

function longer(one: Belief, other: Belief): Belief {
  return other.endNs > one.endNs ? other : one;
}

/** Whether it is one too many for those who share the lock with so many, or fewer. */
function crowded(belief: Belief, others: readonly Belief[]): readonly Violation[] {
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
