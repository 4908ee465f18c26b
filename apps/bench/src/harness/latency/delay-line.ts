/** Timers are accurate to about a millisecond, so they cover only the part of a delay before this margin. */
const TIMER_MARGIN_MS = 2;
/** The longest blocking sleep. Data that arrives during a sleep is timestamped late by up to this long. */
const SLEEP_MS = 0.05;
/** The kernel may extend a sleep, so the end of a delay is polled. */
const POLL_MS = 0.15;

/** Runs actions in order after a fixed delay, with sub-millisecond accuracy. It blocks its thread in short steps. */
export class DelayLine {
  readonly #delayMs: number;
  readonly #queue: { readonly dueMs: number; readonly action: () => void }[] = [];
  readonly #sleepCell = new Int32Array(new SharedArrayBuffer(4));

  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  add(action: () => void): void {
    this.#queue.push({ dueMs: performance.now() + this.#delayMs, action });
    if (this.#queue.length === 1) setImmediate(() => this.#advance());
  }

  #advance(): void {
    for (let next = this.#queue[0]; next !== undefined; next = this.#queue[0]) {
      const leftMs = next.dueMs - performance.now();
      if (leftMs > 0) {
        this.#wait(leftMs);
        return;
      }
      next.action();
      this.#queue.shift();
    }
  }

  #wait(leftMs: number): void {
    if (leftMs > TIMER_MARGIN_MS) {
      setTimeout(() => this.#advance(), leftMs - TIMER_MARGIN_MS);
      return;
    }
    if (leftMs > POLL_MS) Atomics.wait(this.#sleepCell, 0, 0, SLEEP_MS);
    setImmediate(() => this.#advance());
  }
}
