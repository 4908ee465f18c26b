import type { CheckOptions } from "../check-options.ts";
import type { HistoryEvent } from "../history-event.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import type { BackendFacts } from "../possession.ts";
import { longestWaits, type Vacancy, vacanciesOf } from "../vacancy.ts";
import type { Violation } from "../violation.ts";

/** The time for which a lock was free between one holder and the next, which was already waiting. */
export interface HandOff {
  readonly name: string;
  readonly after: "release" | "crash";
  readonly durationNs: number;
}

export function handOffsOf(
  history: readonly HistoryEvent[],
  facts: BackendFacts = {},
): readonly HandOff[] {
  return vacanciesOf(history, facts).flatMap(({ name, startNs, endNs, ending, next }) => {
    const requestedNs = next?.requested?.atNs ?? Number.POSITIVE_INFINITY;
    if (requestedNs >= startNs || ending === undefined || ending === "ttl") return [];
    return [{ name, after: ending, durationNs: endNs - startNs }];
  });
}

/** Checks that an existing waiter acquires a released lock within `handOffMs`. */
export function checkHandOff(
  history: readonly HistoryEvent[],
  options: CheckOptions,
): readonly Violation[] {
  if (options.handOffMs === undefined) return [];
  const released = vacanciesOf(history, options).filter(({ ending }) => ending === "release");
  return slow(history, released, options.handOffMs).map((found) => ({
    ...found,
    checker: "hand-off",
  }));
}

/**
 * Checks that an existing waiter acquires a crashed holder's lock within `crashHandOffMs` after its TTL or session
 * ends.
 */
export function checkCrashHandOff(
  history: readonly HistoryEvent[],
  options: CheckOptions,
): readonly Violation[] {
  if (options.crashHandOffMs === undefined) return [];
  const crashed = vacanciesOf(history, options).filter(({ ending }) => ending === "crash");
  return slow(history, crashed, options.crashHandOffMs).map((found) => ({
    ...found,
    checker: "crash-hand-off",
  }));
}

function slow(
  history: readonly HistoryEvent[],
  vacancies: readonly Vacancy[],
  boundMs: number,
): readonly Omit<Violation, "checker">[] {
  return longestWaits(history, vacancies, boundMs)
    .filter(([vacancy, { requested }]) => requested.atNs < vacancy.startNs)
    .map(([{ name, after }, { requested, startNs, endNs }]) => ({
      name,
      message: `${after?.hold} had ended and ${requested.hold} waited ${inMilliseconds(endNs - startNs)} more`,
      events: [...(after?.events ?? []), requested],
    }));
}
