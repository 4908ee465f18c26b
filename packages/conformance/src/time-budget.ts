import { systemClock, type Timer } from "@holdfast/core";

const SLICE_COUNT = 20;

/**
 * A time limit that does not count timer lag. It runs in slices, so a pause of the process costs at most one slice,
 * and a loaded machine does not fail a provider that was never given the time.
 */
export class TimeBudget implements Disposable {
  /** Resolves when the budget is spent, unless it was disposed of first. */
  readonly spent: Promise<void>;
  #slicesLeft = SLICE_COUNT;
  #timer: Timer | undefined;

  constructor(budgetMs: number) {
    this.spent = new Promise((resolve) => this.#runSlice(budgetMs / SLICE_COUNT, resolve));
  }

  get isSpent(): boolean {
    return this.#slicesLeft === 0;
  }

  [Symbol.dispose](): void {
    this.#timer?.cancel();
  }

  #runSlice(sliceMs: number, onSpent: () => void): void {
    this.#timer = systemClock.setTimer(sliceMs, () => {
      this.#slicesLeft -= 1;
      if (this.isSpent) onSpent();
      else this.#runSlice(sliceMs, onSpent);
    });
  }
}
