import { conditionsOf } from "../conditions.ts";
import type { HistoryEvent } from "../history-event.ts";
import { type Hold, holdsOf } from "../hold.ts";
import type { Interval } from "../interval.ts";
import { type BackendFacts, possessionsOf } from "../possession.ts";
import type { Violation } from "../violation.ts";

/** The time range around a violation, with a lane for each hold in that range. */
export interface Timeline extends Interval {
  readonly violation: Violation;
  readonly lanes: readonly Lane[];
  readonly faults: readonly Interval[];
}

export interface Lane {
  readonly hold: Hold;
  /** Whether the violation has an event of this hold. */
  readonly isInvolved: boolean;
  /** The intervals in which the hold relied on the lock. */
  readonly believed: readonly Interval[];
  /** The interval in which the hold may have had the lock on the backend. */
  readonly possible: Interval | undefined;
  /** When the hold's process crashed, if that was within `possible`. */
  readonly diedNs: number | undefined;
  /** The hold's reads and writes of the protected resource. */
  readonly accesses: readonly HistoryEvent[];
}

const LANES_MAX = 40;
/** The margin on each side, as a fraction of the time range. */
const PAD_SHARE = 0.15;
const PAD_NS_MIN = 1e6;

/** Selects at most `LANES_MAX` holds: first the involved holds, then the holds nearest to the end of the range. */
export function timelineOf(
  history: readonly HistoryEvent[],
  violation: Violation,
  facts: BackendFacts = {},
): Timeline {
  const conditions = conditionsOf(history);
  const involved = new Set(violation.events.map(({ hold }) => hold));
  const holds = holdsOf(history).filter(({ name }) => name === violation.name);
  const range = rangeOf(violation, holds, involved);
  const lanes = holds
    .map((hold): Lane => {
      const [possible] = possessionsOf(hold, conditions, facts);
      const crashNs = conditions.crashNs.get(hold.process);
      const diedNs = possible !== undefined && isWithin(possible, crashNs) ? crashNs : undefined;
      const isInvolved = involved.has(hold.hold);
      return { hold, isInvolved, believed: hold.believed, possible, diedNs, accesses: [] };
    })
    .filter(({ isInvolved, possible }) => isInvolved || overlaps(range)(possible));
  const shown = nearest(lanes, range);
  const accesses = history.filter(
    ({ operation, name, atNs }) =>
      (operation === "write" || operation === "read") &&
      name === violation.name &&
      isWithin(range, atNs),
  );
  return {
    ...range,
    violation,
    lanes: shown.map((lane) => ({
      ...lane,
      accesses: accesses.filter(({ hold }) => hold === lane.hold.hold),
    })),
    faults: conditions.faults.filter(overlaps(range)),
  };
}

/** The time range that covers the violation's events, and the waits and leases of the involved holds. */
function rangeOf(
  { events }: Violation,
  holds: readonly Hold[],
  involved: ReadonlySet<string>,
): Interval {
  const times = events.map(({ atNs }) => atNs);
  for (const { hold, believed, completed } of holds) {
    if (!involved.has(hold)) continue;
    times.push(...believed.map(({ endNs }) => endNs).filter(Number.isFinite));
    if (completed !== undefined) times.push(completed.atNs);
  }
  // `Math.min(...times)` would overflow the stack for a violation with many events.
  let [startNs, endNs] = [times[0] ?? 0, times[0] ?? 0];
  for (const atNs of times) {
    startNs = Math.min(startNs, atNs);
    endNs = Math.max(endNs, atNs);
  }
  const padNs = Math.max(PAD_NS_MIN, (endNs - startNs) * PAD_SHARE);
  return { startNs: startNs - padNs, endNs: endNs + padNs };
}

function overlaps(range: Interval): (interval: Interval | undefined) => boolean {
  return (interval) =>
    interval !== undefined && interval.startNs < range.endNs && range.startNs < interval.endNs;
}

function isWithin({ startNs, endNs }: Interval, atNs = Number.NaN): boolean {
  return startNs <= atNs && atNs <= endNs;
}

function nearest(lanes: readonly Lane[], { endNs }: Interval): readonly Lane[] {
  const distance = ({ hold }: Lane): number => Math.abs(endNs - (hold.events[0]?.atNs ?? 0));
  const ranked = [...lanes].sort((one, other) => {
    const byPart = Number(other.isInvolved) - Number(one.isInvolved);
    return byPart === 0 ? distance(one) - distance(other) : byPart;
  });
  const shown = new Set(ranked.slice(0, LANES_MAX));
  return lanes.filter((lane) => shown.has(lane));
}
