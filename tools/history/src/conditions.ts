import type { HistoryEvent } from "./history-event.ts";
import { type Interval, merged } from "./interval.ts";

/** The crashes, pauses and faults that occurred during a history. */
export interface Conditions {
  /** When each crashed process began to terminate. */
  readonly crashNs: ReadonlyMap<string, number>;
  /** The intervals in which each process was paused. */
  readonly pauses: ReadonlyMap<string, readonly Interval[]>;
  /** The intervals with an injected fault or a pause, including the recovery time. */
  readonly faults: readonly Interval[];
  /** The time of the last event. */
  readonly endNs: number;
}

/** `settleMs` is the recovery time that is allowed after each fault or pause. */
export function conditionsOf(history: readonly HistoryEvent[], settleMs = 0): Conditions {
  const crashNs = new Map<string, number>();
  const stops = new Map<string, Interval[]>();
  const faults: Interval[] = [];
  const open = new Map<string, HistoryEvent>();
  let endNs = 0;
  for (const event of history) {
    endNs = Math.max(endNs, event.atNs);
    switch (event.operation) {
      case "crash":
        if (!crashNs.has(event.process)) crashNs.set(event.process, event.atNs);
        break;
      case "pause":
      case "fault":
        // A repeated pause or fault with the same key continues the first, and one end event closes both.
        if (!open.has(intervalKey(event))) open.set(intervalKey(event), event);
        break;
      case "resume":
      case "heal":
        close(event);
        break;
      default:
    }
  }
  for (const begin of open.values()) keep(begin, Number.POSITIVE_INFINITY);
  const pauses = new Map([...stops].map(([process, stopped]) => [process, merged(stopped)]));
  return { crashNs, pauses, faults: merged(faults), endNs };

  function close(end: HistoryEvent): void {
    const begin = open.get(intervalKey(end));
    open.delete(intervalKey(end));
    if (begin !== undefined) keep(begin, end.atNs);
  }

  function keep(begin: HistoryEvent, untilNs: number): void {
    const band = { startNs: begin.atNs, endNs: untilNs };
    faults.push({ ...band, endNs: untilNs + settleMs * 1e6 });
    if (begin.operation !== "pause") return;
    const stopped = stops.get(begin.process);
    if (stopped === undefined) stops.set(begin.process, [band]);
    else stopped.push(band);
  }
}

function intervalKey({ operation, process, hold }: HistoryEvent): string {
  return operation === "pause" || operation === "resume"
    ? `stop ${process} ${hold}`
    : `fault ${hold}`;
}

/** Returns the deadline for work that is due at `fromNs`. The bound restarts after each pause that interrupts it. */
export function actsBy(
  fromNs: number,
  boundNs: number,
  pauses: readonly Interval[] | undefined,
): number {
  let byNs = fromNs + boundNs;
  for (const pause of pauses ?? []) {
    if (pause.startNs <= byNs && fromNs < pause.endNs) byNs = pause.endNs + boundNs;
  }
  return byNs;
}
