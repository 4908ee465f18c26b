import type { Clock } from "../../time/clock.ts";
import { WakeTimer } from "../../time/wake-timer.ts";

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
  readonly #timer: WakeTimer;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#timer = new WakeTimer(clock, () => this.#wakeDue());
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
    this.#timer.wakeBy(dueMs);
    return sleeper.woken;
  }

  wake(name: string): void {
    this.#sleepers.get(name)?.wake();
    this.#sleepers.delete(name);
    if (this.#sleepers.size === 0) this.#timer.cancel();
  }

  wakeAll(): void {
    for (const name of this.#sleepers.keys()) this.wake(name);
  }

  #wakeDue(): void {
    const nowMs = this.#clock.monotonicMs();
    for (const [name, { dueMs }] of this.#sleepers) {
      if (dueMs <= nowMs) this.wake(name);
      else this.#timer.wakeBy(dueMs);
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
