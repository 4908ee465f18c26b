/** Callers in one process that acquire the same lock and release it immediately. */
export interface Crowd {
  readonly name: string;
  readonly waiterCount: number;
  /** Each caller's timeout is random, up to this limit. */
  readonly waitMsMax: number;
}

/**
 * The worker processes of a run, identified by index. A process that exits is replaced automatically under the same
 * index. Each action is recorded before it is performed.
 */
export interface Fleet {
  /** The number of workers. */
  readonly size: number;
  /** The lock names that the workers use. */
  readonly names: readonly string[];
  /** Sends SIGKILL and resolves when the process has exited. */
  kill(index: number): Promise<void>;
  /** Sends SIGSTOP, unless the process is already paused or is exiting. */
  pause(index: number): void;
  /** Sends SIGCONT. */
  resume(index: number): void;
  /** Sends SIGTERM, on which the worker closes its clients and exits. Resolves when it has exited. */
  askToClose(index: number): Promise<void>;
  /** Blocks the worker's event loop for `ms`. */
  stall(index: number, ms: number): void;
  /** Like `stall`, but the synchronous work keeps checking its leases, and relies on those that read as valid. */
  block(index: number, ms: number): void;
  /** Aborts all pending acquire calls. */
  abort(index: number): void;
  /** An idle worker keeps its clients open but starts no new turns. */
  setIdle(index: number, isIdle: boolean): void;
  /** Starts many concurrent requests for one lock, in addition to the normal workload. */
  gather(index: number, crowd: Crowd): void;
  /** Shifts the wall clock of this worker's clients by `ms`, which may be negative. Holdfast only. */
  shiftWallClock(index: number, ms: number): void;
  /** Simulates a system suspend: the boot clock advances by `ms`, but the monotonic clock does not. Holdfast only. */
  suspend(index: number, ms: number): void;
}
