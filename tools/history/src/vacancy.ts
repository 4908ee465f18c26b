import { byName } from "./by-name.ts";
import { type Conditions, conditionsOf } from "./conditions.ts";
import type { HistoryEvent } from "./history-event.ts";
import { type Hold, holdsOf, waitOf } from "./hold.ts";
import type { Interval } from "./interval.ts";
import { type BackendFacts, type Ending, possessionsOf } from "./possession.ts";

/** An interval in which a lock was certainly free and no fault was active. */
export interface Vacancy extends Interval {
  readonly name: string;
  /** The previous holder. Undefined at the start of the history and after a fault. */
  readonly after: Hold | undefined;
  readonly ending: Ending | undefined;
  /** The hold whose grant ended the vacancy, if a grant ended it. */
  readonly next: Hold | undefined;
}

/** A hold, and the part of a vacancy during which it waited. */
export interface Waiter extends Interval {
  readonly hold: Hold;
  readonly requested: HistoryEvent;
}

/** An interval in which the lock is held, or in which a fault makes its state unknown. */
interface Block extends Interval {
  readonly hold?: Hold;
  readonly ending?: Ending;
}

/** Returns the vacancies of every lock, sorted by time within each name. */
export function vacanciesOf(
  history: readonly HistoryEvent[],
  facts: BackendFacts,
): readonly Vacancy[] {
  const conditions = conditionsOf(history, facts.settleMs);
  const vacancies: Vacancy[] = [];
  for (const [name, holds] of byName(holdsOf(history))) {
    let last: Block = { startNs: 0, endNs: 0 };
    const add = (endNs: number, next: Hold | undefined): void => {
      const { endNs: startNs, hold: after, ending } = last;
      if (startNs < endNs) vacancies.push({ name, startNs, endNs, after, ending, next });
    };
    for (const block of blocksOf(holds, conditions, facts)) {
      // A crashed process's pending requests block the lock from the time of the crash, but do not count as a grant.
      const isGrant = block.hold?.granted?.atNs === block.startNs;
      add(block.startNs, isGrant ? block.hold : undefined);
      if (block.endNs > last.endNs) last = block;
    }
    add(conditions.endNs, undefined);
  }
  return vacancies;
}

/**
 * A lock counts as held from a grant until its possession ends, and while an acquire with an unknown outcome may hold
 * it. An acquire that is still waiting does not count.
 */
function blocksOf(
  holds: readonly Hold[],
  conditions: Conditions,
  facts: BackendFacts,
): readonly Block[] {
  const blocks: Block[] = [...conditions.faults];
  for (const hold of holds) {
    for (const possession of possessionsOf(hold, conditions, facts)) {
      if (possession.ending !== "crash" && !blocksOthers(hold)) continue;
      const startNs = Math.max(possession.startNs, hold.granted?.atNs ?? 0);
      blocks.push({ ...possession, startNs });
    }
  }
  return blocks.sort((one, other) => one.startNs - other.startNs);
}

/** True if the acquire succeeded or has an unknown outcome. */
function blocksOthers({ completed }: Hold): boolean {
  return completed !== undefined && completed.phase !== "fail";
}

/** Returns the longest waiter of each vacancy, if its wait exceeded the bound. */
export function longestWaits(
  history: readonly HistoryEvent[],
  vacancies: readonly Vacancy[],
  boundMs: number,
): readonly (readonly [Vacancy, Waiter])[] {
  const boundNs = boundMs * 1e6;
  const long = vacancies.filter(({ startNs, endNs }) => endNs - startNs > boundNs);
  if (long.length === 0) return [];
  const conditions = conditionsOf(history);
  const holds = byName(holdsOf(history));
  return long.flatMap((vacancy) => {
    const waits = (holds.get(vacancy.name) ?? []).flatMap((hold) =>
      waitIn(vacancy, hold, conditions),
    );
    const [longest] = waits.sort((one, other) => durationNs(other) - durationNs(one));
    return longest !== undefined && durationNs(longest) > boundNs ? [[vacancy, longest]] : [];
  });
}

function waitIn(vacancy: Vacancy, hold: Hold, conditions: Conditions): readonly Waiter[] {
  const { requested } = hold;
  if (requested === undefined) return [];
  const whole = waitOf(hold, conditions);
  const wait = {
    startNs: Math.max(whole.startNs, vacancy.startNs),
    endNs: Math.min(whole.endNs, vacancy.endNs),
    hold,
    requested,
  };
  return wait.startNs < wait.endNs ? [wait] : [];
}

function durationNs({ startNs, endNs }: Interval): number {
  return endNs - startNs;
}
