/** The configuration that a worker receives at startup. */
export interface WorkerPlan {
  /** The process name in the history, which is unique within a run. */
  readonly process: string;
  /** A `probe` acquires every lock once and then exits. */
  readonly role: "work" | "probe";
  /** A subject id, or the path of a module that exports a `subject`. */
  readonly subject: string;
  readonly backend: string;
  readonly url: string;
  readonly seed: number;
  readonly clientCount: number;
  /** The number of concurrent callers per client. */
  readonly callersPerClient: number;
  readonly names: readonly string[];
  readonly ttlsMs: readonly number[];
  /** Path of the resource's Unix socket. */
  readonly resourcePath: string;
  readonly historyFile: string;
  /** How long a probe waits for each name. */
  readonly probeWaitMs: number;
}
