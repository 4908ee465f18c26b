import { RandomStream } from "@holdfast/command-line/random-stream";

/** Returns maximum values and picks the first item, so that faults are injected at maximum strength. */
export class StrongestStream extends RandomStream {
  constructor() {
    super(0, "strongest");
  }

  override fraction(): number {
    return 0.999;
  }

  override pick<Item>(items: readonly Item[]): Item {
    const [first] = items;
    if (first === undefined) throw new RangeError("there is nothing to pick from");
    return first;
  }

  override shuffled<Item>(items: readonly Item[]): readonly Item[] {
    return items;
  }

  /** Capped at 5, because 50 flushes or compactions would add seconds without testing anything more. */
  override integer(min: number, max: number): number {
    return Math.max(min, Math.min(max, 5));
  }

  override chance(probability: number): boolean {
    return probability > 0;
  }
}
