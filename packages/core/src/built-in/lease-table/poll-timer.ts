import type { Clock, Timer } from "../../time/clock.ts";

interface Sleeper {
  dueMs: number;
  readonly woken: Promise<void>;
  readonly wake: () => void;
}

/** Wakes waiters to read their rows again. All waiters for a name wake together. */
export class PollTimer {
  readonly #clock: Clock;
  readonly #sleepers = new Map<string, Sleeper>();
  /** The number of waiters by name. */
  readonly #waiterCounts = new Map<string, number>();
  #timer: Timer | undefined;
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The number of names that have waiters. */
  get nameCount(): number {
    return this.#waiterCounts.size;
  }

  countWaiter(name: string, change: 1 | -1): void {
    const count = (this.#waiterCounts.get(name) ?? 0) + change;
    if (count === 0) this.#waiterCounts.delete(name);
    else this.#waiterCounts.set(name, count);
  }

  /** Resolves at `dueMs`, or when another waiter for the name wakes. */
  sleep(name: string, dueMs: number): Promise<void> {
    const sleeper = this.#sleepers.get(name) ?? newSleeper(dueMs);
    sleeper.dueMs = Math.min(sleeper.dueMs, dueMs);
    this.#sleepers.set(name, sleeper);
    this.#arm(dueMs);
    return sleeper.woken;
  }

  wake(name: string): void {
    this.#sleepers.get(name)?.wake();
    this.#sleepers.delete(name);
    if (this.#sleepers.size === 0) this.#disarm();
  }

  wakeAll(): void {
    for (const name of this.#sleepers.keys()) this.wake(name);
  }

  #arm(dueMs: number): void {
    if (dueMs >= this.#dueMs) return;
    this.#disarm();
    this.#dueMs = dueMs;
    const delayMs = Math.max(0, Math.ceil(dueMs - this.#clock.monotonicMs()));
    this.#timer = this.#clock.setTimer(delayMs, () => this.#wakeDue());
  }

  #disarm(): void {
    this.#timer?.cancel();
    this.#dueMs = Number.POSITIVE_INFINITY;
  }

  #wakeDue(): void {
    const nowMs = this.#clock.monotonicMs();
    this.#disarm();
    for (const [name, { dueMs }] of this.#sleepers) {
      if (dueMs <= nowMs) this.wake(name);
      else this.#arm(dueMs);
    }
  }
}

function newSleeper(dueMs: number): Sleeper {
  let wake = (): void => undefined;
  const woken = new Promise<void>((resolve) => {
    wake = resolve;
  });
  return { dueMs, woken, wake };
}
