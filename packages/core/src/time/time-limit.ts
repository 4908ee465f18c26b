import { withoutAsyncContext } from "./async-context.ts";
import type { Clock, Timer } from "./clock.ts";
import { startPatientTimer } from "./patient-timer.ts";

/** A node in the linked list of pending calls of a {@link TimeLimit}. */
class LimitedCall implements Timer {
  readonly endsAtMs: number;
  readonly onEnd: () => void;
  previous: LimitedCall | undefined = undefined;
  next: LimitedCall | undefined = undefined;
  isOpen = true;
  readonly #forget: (call: LimitedCall) => void;

  constructor(endsAtMs: number, onEnd: () => void, forget: (call: LimitedCall) => void) {
    this.endsAtMs = endsAtMs;
    this.onEnd = onEnd;
    this.#forget = forget;
  }

  cancel(): void {
    this.#forget(this);
  }
}

/**
 * Applies one timeout to all calls of a provider. If the event loop was blocked, the timeout is extended so that
 * responses that arrived in time are read first.
 *
 * Calls time out in the order in which they started, so they share one reusable timer. The timer keeps the process
 * alive while calls are pending. Pass `ref: false` if a socket already does that.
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
  #timer: Timer | undefined;
  /** True while no call is pending and the timer does not keep the process alive. */
  #isIdle = false;
  readonly #forget = (call: LimitedCall): void => {
    this.#unlink(call);
    if (!this.#ref || this.#first !== undefined) return;
    this.#isIdle = this.#timer?.keepAlive?.(false) === true;
    if (!this.#isIdle) this.#disarm();
  };

  constructor(clock: Clock, limitMs: number, options: { readonly ref?: boolean } = {}) {
    this.#clock = clock;
    this.limitMs = limitMs;
    this.#ref = options.ref ?? true;
  }

  /** Calls `onEnd` when `limitMs` has passed since `nowMs`. Cancel the returned timer when the response arrives. */
  start(onEnd: () => void, nowMs: number = this.#clock.monotonicMs()): Timer {
    const call = new LimitedCall(nowMs + this.limitMs, onEnd, this.#forget);
    call.previous = this.#last;
    if (this.#last === undefined) this.#first = call;
    else this.#last.next = call;
    this.#last = call;
    if (this.#timer === undefined) this.#arm(this.limitMs);
    else if (this.#isIdle) this.#timer.keepAlive?.(true);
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

  /** Cancels the timer. Pending calls no longer time out. */
  stop(): void {
    this.#disarm();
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

  #arm(delayMs: number): void {
    this.#timer = withoutAsyncContext(() =>
      startPatientTimer(this.#clock, delayMs, () => this.#end(), { ref: this.#ref }),
    );
  }

  #disarm(): void {
    this.#isIdle = false;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #end(): void {
    const nowMs = this.#clock.monotonicMs();
    for (let call = this.#first; call !== undefined && call.endsAtMs <= nowMs; call = this.#first) {
      this.#unlink(call);
      call.onEnd();
    }
    // An `onEnd` callback may have started a call and armed the timer for that call instead of the oldest.
    this.#disarm();
    if (this.#first !== undefined) this.#arm(this.#first.endsAtMs - nowMs);
  }
}
