import type { LockError } from "../../api/lock-error.ts";
import type { NameStatus } from "./name-status.ts";
import type { WaitLine } from "./wait-line.ts";

/**
 * - `held`: the backend has responded, so the lock has another holder or goes to a caller that came first.
 * - `retry`: the requests have ended or joined the backend's queue without showing either, so the attempt starts again.
 * - An error: the backend is failing.
 */
export type InferredResult = "held" | "retry" | LockError;

export interface ResultInferenceOwner {
  readonly line: WaitLine;
  readonly status: NameStatus;
  readonly hasRequestInFlight: boolean;
  /** True if there are waiters, and their oldest request is not waiting for its turn. */
  readonly isRequesting: boolean;
}

/**
 * What the requests of one dispatcher show to the single attempts that arrive behind them. Such an attempt does not
 * request the lock, but must not report a held lock while the backend has not responded (G-20).
 */
export class ResultInference {
  readonly #owner: ResultInferenceOwner;
  #pending: Promise<InferredResult> | undefined;
  #settle: ((result: InferredResult) => void) | undefined;

  constructor(owner: ResultInferenceOwner) {
    this.#owner = owner;
  }

  /** True while an attempt waits for the next response. */
  get isPending(): boolean {
    return this.#pending !== undefined;
  }

  /** Undefined unless the waiters depend on a backend that has not responded to their last request. */
  forAttempt(): Promise<InferredResult> | undefined {
    const { line, status, hasRequestInFlight } = this.#owner;
    const next = this.#next();
    const isRetrying = line.head?.kind === "wait" && status.state === "failing";
    if (!isRetrying || !hasRequestInFlight) return next;
    // The retry in flight may fail because of an outage that has ended since it was sent (G-18).
    return next?.then((first) => (typeof first === "string" ? first : (this.#next() ?? "retry")));
  }

  decide(result: InferredResult): void {
    this.#settle?.(result);
    this.#settle = undefined;
    this.#pending = undefined;
  }

  /** Settles a pending result that no longer depends on a response. */
  update(): void {
    if (this.#pending === undefined || this.#isUndecided) return;
    this.decide(this.#owner.line.size > 0 ? "held" : "retry");
  }

  #next(): Promise<InferredResult> | undefined {
    if (!this.#isUndecided) return undefined;
    this.#pending ??= new Promise((resolve) => {
      this.#settle = resolve;
    });
    return this.#pending;
  }

  get #isUndecided(): boolean {
    const { isRequesting, status } = this.#owner;
    if (status.isQueueUnconfirmed) return true;
    return isRequesting && (status.state === "unknown" || status.state === "failing");
  }
}
