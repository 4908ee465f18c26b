import type { BackendFixture } from "@holdfast/backends";
import type { Fault } from "@holdfast/backends/chaos/fault";

/** The options of a run, with the seed resolved. */
export interface RunRequest {
  readonly fixture: BackendFixture;
  /** A subject id, or the path of a module that exports a subject. */
  readonly subject: string;
  readonly seed: number;
  readonly minutes: number;
  /** The number of worker processes. */
  readonly processCount: number;
  /** The faults given with `--faults`. Default: all faults that the guarantees cover. */
  readonly faults: readonly Fault[] | undefined;
  /** Where to save the history. By default it is kept only if the run is not clean. */
  readonly historyFolder: string | undefined;
}

/** Receives the progress of a run. */
export interface RunListener {
  /** Called when a phase begins or a problem is reported. */
  log(text: string): void;
  /** Called several times per second. */
  update(state: RunState): void;
}

export interface RunState {
  readonly elapsedMs: number;
  readonly faultCount: number;
  readonly problemCount: number;
  /** The ids of the active faults. */
  readonly activeFaults: readonly string[];
}
