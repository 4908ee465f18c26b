import { byName } from "../by-name.ts";
import type { HistoryEvent } from "../history-event.ts";
import { excludeEachOther, type Hold, holdsOf } from "../hold.ts";
import { inversions, type Ranked } from "../precedence.ts";
import type { Violation } from "../violation.ts";

interface Fenced extends Ranked<bigint> {
  readonly hold: Hold;
  readonly events: readonly HistoryEvent[];
}

/**
 * Checks that a request made after another holder's grant gets a higher token, and that only shared holders have equal
 * tokens. Holds without a token are ignored. Runs in O(n log n).
 */
export function checkFencingOrder(history: readonly HistoryEvent[]): readonly Violation[] {
  return [...byName(holdsOf(history)).values()].flatMap((holds) => {
    const fenced = holds.flatMap(fencedOf);
    const repeated = repetitions(fenced).map(([one, other]) =>
      violation(one, other, `both have the token ${one.rank}`),
    );
    const inverted = inversions<Fenced>(fenced).map(([earlier, later]) =>
      violation(earlier, later, `the earlier has token ${earlier.rank}, the later ${later.rank}`),
    );
    return [...repeated, ...inverted];
  });
}

function fencedOf(hold: Hold): readonly Fenced[] {
  const { requested, granted, token } = hold;
  if (requested === undefined || granted === undefined || token === undefined) return [];
  const [startNs, endNs] = [requested.atNs, granted.atNs];
  const isShared = hold.share !== undefined;
  return [{ hold, startNs, endNs, rank: token, isShared, events: [requested, granted] }];
}

function repetitions(fenced: readonly Fenced[]): readonly (readonly [Fenced, Fenced])[] {
  const owners = new Map<bigint, Fenced>();
  return fenced.flatMap((hold) => {
    const owner = owners.get(hold.rank);
    if (owner === undefined) owners.set(hold.rank, hold);
    return owner !== undefined && excludeEachOther(owner.hold, hold.hold)
      ? [[owner, hold] as const]
      : [];
  });
}

function violation(one: Fenced, other: Fenced, what: string): Violation {
  return {
    checker: "fencing-order",
    name: other.hold.name,
    message: `${one.hold.hold} and ${other.hold.hold}: ${what}`,
    events: [...one.events, ...other.events].sort((left, right) => left.atNs - right.atNs),
  };
}
