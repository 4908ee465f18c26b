import { LockError, type Outcome } from "@holdfast/core";
import type { Grant } from "@holdfast/core/provider";
import { aborted, grantOf } from "../locks/grant.ts";
import type { HeldLock, LockHost } from "../locks/held-lock.ts";

/** One waiting request. It settles once: by a grant, an error or an abort. */
export class Wait {
  readonly lock: HeldLock;
  readonly classMs: number;
  /** A non-blocking attempt for this request is in flight on a lock session. */
  isTried = false;
  /** An earlier attempt lost its response, so an orphaned session may hold the lock. */
  isInDoubt = false;
  /** A connection error to report if the attempt in flight does not get the lock. */
  connectError: LockError | undefined;
  /** Cancels the blocking statement of this request, if there is one. */
  cancel: (() => void) | undefined;
  readonly promise: Promise<Grant>;
  readonly #signal: AbortSignal;
  #resolve: ((grant: Grant) => void) | undefined;
  #reject: ((error: LockError) => void) | undefined;

  constructor(lock: HeldLock, classMs: number, signal: AbortSignal) {
    this.lock = lock;
    this.classMs = classMs;
    this.#signal = signal;
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    signal.addEventListener("abort", this.#onAbort);
    lock.withdraw = this.#onAbort;
  }

  /** True once the request has settled. */
  get isOver(): boolean {
    return this.#resolve === undefined;
  }

  /** True while a statement for this request may be running on the server. */
  get isUnderWay(): boolean {
    return this.cancel !== undefined || this.isTried;
  }

  granted(host: LockHost, sentAtMs: number): void {
    const resolve = this.#resolve;
    this.#settle();
    resolve?.(grantOf(this.lock, host, sentAtMs));
  }

  failed(error: LockError): void {
    const reject = this.#reject;
    this.#settle();
    reject?.(this.isInDoubt ? withUnknownOutcome(error) : error);
  }

  readonly #onAbort = (): void => {
    if (this.isOver) return;
    const outcome: Outcome = this.isUnderWay ? "unknown" : "not-applied";
    this.lock.isUnwanted = true;
    const { cancel } = this;
    this.failed(aborted(this.lock, outcome));
    cancel?.();
  };

  #settle(): void {
    this.#resolve = undefined;
    this.#reject = undefined;
    this.lock.withdraw = undefined;
    this.#signal.removeEventListener("abort", this.#onAbort);
  }
}

function withUnknownOutcome({ code, message, lockName, cause }: LockError): LockError {
  return new LockError(code, message, { lockName, cause, outcome: "unknown" });
}
