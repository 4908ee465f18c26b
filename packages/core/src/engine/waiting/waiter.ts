import type { LockError } from "../../api/lock-error.ts";
import type { Clock, Timer } from "../../time/clock.ts";
import { eventLoopTurn } from "../../time/event-loop.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import type { AcquireSettings } from "../options/settings.ts";
import { isSameShare } from "../options/share-options.ts";
import { rejectedForCaller } from "../tracking/at-caller.ts";
import type { Repeats } from "./repeats.ts";

/**
 * If the lock is held, `try` resolves with undefined, `no-wait` rejects with `WAIT_TIMEOUT`, and `wait` keeps waiting.
 * `timed-try` is a `try` that waits at most `waitMs` for the backend's response.
 */
export type WaiterKind = "try" | "timed-try" | "no-wait" | "wait";

/** One pending acquire, and a node of its name's linked list. */
export class Waiter {
  readonly kind: WaiterKind;
  readonly settings: AcquireSettings;
  readonly promise: Promise<HeldLease | undefined>;
  resolve!: (lease: HeldLease | Promise<never> | undefined) => void;
  /** Identifies the observations of `NameStatus` that were made during this wait. */
  mark = 0;
  /** When `waitMs` ends, on the monotonic clock. Undefined without a timeout. */
  readonly timeoutAtMs: number | undefined;
  /** When the call started, in `Elapsed` milliseconds. Undefined unless a local caller held the lock then. */
  joinedHolderAtMs: number | undefined = undefined;
  /** True if a callback was running under the lock when the call started. */
  joinedCallback = false;
  /** Created at the first fault of a single attempt. */
  repeats: Repeats | undefined = undefined;
  previous: Waiter | undefined = undefined;
  next: Waiter | undefined = undefined;
  timer: Timer | undefined = undefined;
  /** Stops listening to the caller's signal. */
  unsubscribe: (() => void) | undefined = undefined;

  constructor(kind: WaiterKind, settings: AcquireSettings, clock: Clock) {
    this.kind = kind;
    this.settings = settings;
    const { waitMs } = settings;
    const hasTimeout = waitMs !== undefined && (kind === "wait" || kind === "timed-try");
    this.timeoutAtMs = hasTimeout ? clock.monotonicMs() + waitMs : undefined;
    this.promise = new Promise((resolve) => {
      this.resolve = resolve;
    });
  }

  serve(lease: HeldLease | undefined, clock: Clock): void {
    const turn = eventLoopTurn(clock);
    if (turn === undefined) this.resolve(lease);
    else void turn.then(() => this.resolve(lease));
  }

  reject(error: LockError): void {
    this.resolve(rejectedForCaller(error));
  }

  /** True if the wait has a timeout or an abort signal. */
  get isCancellable(): boolean {
    return this.timeoutAtMs !== undefined || this.settings.signal !== undefined;
  }

  /** True once the caller's signal has aborted, even before its listeners have run. */
  get isAborted(): boolean {
    return this.settings.signal?.aborted === true;
  }

  /**
   * True if this waiter can use a lock that was requested with these options. Changing the TTL of a grant would need a
   * renewal, which adds a round trip and another possibly unknown outcome.
   */
  accepts(lock: Pick<AcquireSettings, "ttlMs" | "renewable" | "share">): boolean {
    const { ttlMs, renewable, share } = this.settings;
    return lock.ttlMs === ttlMs && lock.renewable === renewable && isSameShare(lock.share, share);
  }
}
