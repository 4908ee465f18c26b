import { withoutAsyncContext } from "./async-context.ts";
import type { Clock, Timer } from "./clock.ts";
import { SliceTimer } from "./slice-timer.ts";
import { SLICE_COUNTS } from "./timeouts.ts";

/** A node in the linked list of pending calls of a {@link TimeLimit}. */
class LimitedCall implements Timer {
  /** In the unblocked time of the {@link SliceTimer}. */
  readonly endsAtMs: number;
  readonly onEnd: () => void;
  previous: LimitedCall | undefined = undefined;
  next: LimitedCall | undefined = undefined;
  isOpen = true;
  hasTimedOut = false;
  readonly #forget: (call: LimitedCall) => void;

  constructor(endsAtMs: number, onEnd: () => void, forget: (call: LimitedCall) => void) {
    this.endsAtMs = endsAtMs;
    this.onEnd = onEnd;
    this.#forget = forget;
  }

  cancel(): boolean {
    this.#forget(this);
    return !this.hasTimedOut;
  }
}

/**
 * Applies one timeout to all calls of a provider. As with `startPatientTimer`, the time for which the event loop is
 * blocked does not count, and responses that arrived during a block are read first.
 *
 * Calls time out in the order in which they started, so they share one reusable timer. The timer keeps the process
 * alive while calls are pending. Pass `ref: false` if a socket already does that.
 *
 * Pass `isConnected: true` if each call is a round trip or two on an open connection. On an event loop that blocks in
 * each iteration, a call then times out after 8 iterations instead of 32.
 *
 * @example
 * ```ts
 * const limit = new TimeLimit(clock, 2_000);
 * const outcome = await limit.within(sendRelease(), () => "unknown");
 * ```
 */
export class TimeLimit {
  readonly limitMs: number;
  readonly #clock: Clock;
  readonly #ref: boolean;
  /** Pending calls, ordered by deadline. */
  #first: LimitedCall | undefined;
  #last: LimitedCall | undefined;
  readonly #timer: SliceTimer;
  /** True while no call is pending and the timer does not keep the process alive. */
  #isIdle = false;
  readonly #forget = (call: LimitedCall): void => {
    this.#unlink(call);
    if (!this.#ref || this.#first !== undefined) return;
    this.#isIdle = this.#timer.keepAlive(false);
    if (!this.#isIdle) this.#timer.cancel();
  };

  constructor(
    clock: Clock,
    limitMs: number,
    options: { readonly ref?: boolean; readonly isConnected?: boolean } = {},
  ) {
    this.#clock = clock;
    this.limitMs = limitMs;
    this.#ref = options.ref ?? true;
    const sliceMs = limitMs / SLICE_COUNTS[options.isConnected ? "connected" : "connecting"];
    this.#timer = new SliceTimer(clock, sliceMs, (unblockedMs) => this.#end(unblockedMs));
  }

  /**
   * Calls `onEnd` when `limitMs` has passed since `nowMs`. Call `cancel` when the response arrives; it returns false if
   * `onEnd` has been called.
   */
  start(onEnd: () => void, nowMs: number = this.#clock.monotonicMs()): { cancel(): boolean } {
    const endsAtMs = this.#timer.unblockedMs(nowMs) + this.limitMs;
    const call = new LimitedCall(endsAtMs, onEnd, this.#forget);
    call.previous = this.#last;
    if (this.#last === undefined) this.#first = call;
    else this.#last.next = call;
    this.#last = call;
    if (!this.#timer.isSet) this.#arm(endsAtMs);
    else if (this.#isIdle) this.#timer.keepAlive(true);
    this.#isIdle = false;
    return call;
  }

  /** Settles like `answer` or, on timeout, with the value that `late` returns or the error that it throws. */
  within<Value>(answer: PromiseLike<Value>, late: () => Value): Promise<Value> {
    return new Promise((resolve, reject) => {
      const call = this.start(() => resolve(new Promise((settle) => settle(late()))));
      answer.then(
        (value) => {
          call.cancel();
          resolve(value);
        },
        (error: unknown) => {
          call.cancel();
          reject(error);
        },
      );
    });
  }

  /** Times out every pending call now, for example because their connection is dead. */
  endAll(): void {
    this.#end(this.#last?.endsAtMs ?? 0);
  }

  /** Cancels the timer. Pending calls no longer time out. */
  stop(): void {
    this.#timer.cancel();
    while (this.#first !== undefined) this.#unlink(this.#first);
  }

  #unlink(call: LimitedCall): void {
    if (!call.isOpen) return;
    call.isOpen = false;
    const { previous, next } = call;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    call.previous = undefined;
    call.next = undefined;
  }

  #arm(endsAtMs: number): void {
    this.#timer.keepAlive(this.#ref);
    withoutAsyncContext(() => this.#timer.set(endsAtMs));
  }

  #end(unblockedMs: number): void {
    while (this.#first !== undefined && this.#first.endsAtMs <= unblockedMs) {
      const call = this.#first;
      this.#unlink(call);
      call.hasTimedOut = true;
      call.onEnd();
    }
    // An `onEnd` callback may have started a call and armed the timer for that call instead of the oldest.
    this.#timer.cancel();
    if (this.#first !== undefined) this.#arm(this.#first.endsAtMs);
  }
}
