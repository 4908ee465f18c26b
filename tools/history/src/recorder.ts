import { closeSync, openSync, writeSync } from "node:fs";
import type { HistoryEvent } from "./history-event.ts";

/** An event without its timestamp. */
export type Entry = Omit<HistoryEvent, "atNs">;

/**
 * Timestamps events and stores them in order.
 *
 * Record `invoke` before a call and its completion afterwards, in the calling process. Record `crash` before killing a
 * process. A hold keeps its ID for its whole life, even if another process adopts it.
 */
export interface Recorder {
  readonly nowNs: () => number;
  record(entry: Entry): void;
}

/** Keeps the events in memory: for one process, or for a simulation of many. */
export class MemoryRecorder implements Recorder {
  readonly events: HistoryEvent[] = [];
  readonly nowNs: () => number;

  /** `nowNs` must return whole nanoseconds and never decrease. */
  constructor(nowNs: () => number) {
    this.nowNs = nowNs;
  }

  record(entry: Entry): void {
    this.events.push({ atNs: this.nowNs(), ...entry });
  }
}

/**
 * Appends events to a file of JSON lines, one file per process.
 *
 * Writes are synchronous, so a killed process loses no events. A missing release would look like a lock that was held
 * for longer.
 */
export class FileRecorder implements Recorder, Disposable {
  readonly nowNs: () => number;
  readonly #file: number;

  constructor(path: string, nowNs: () => number) {
    this.nowNs = nowNs;
    this.#file = openSync(path, "a");
  }

  record(entry: Entry): void {
    writeSync(this.#file, `${JSON.stringify({ atNs: this.nowNs(), ...entry })}\n`);
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }
}
