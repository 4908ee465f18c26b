/** A linked list of the indexes from 0 to `count` − 1. Removed indexes can be restored in reverse order of removal. */
export class PendingList {
  readonly #after: number[];
  readonly #before: number[];
  readonly #end: number;

  constructor(count: number) {
    // An extra node serves as the sentinel of the circular list.
    this.#end = count;
    this.#after = Array.from({ length: count + 1 }, (_, index) => (index + 1) % (count + 1));
    this.#before = Array.from({ length: count + 1 }, (_, index) => (index + count) % (count + 1));
  }

  /** Returns the smallest index, or `count` if the list is empty. */
  first(): number {
    return this.next(this.#end);
  }

  /** Returns the following index, or `count` after the last. */
  next(index: number): number {
    return this.#after[index] as number;
  }

  remove(index: number): void {
    const before = this.#before[index] as number;
    const after = this.next(index);
    this.#after[before] = after;
    this.#before[after] = before;
  }

  /** `index` must be the most recently removed index that has not been restored. */
  restore(index: number): void {
    this.#after[this.#before[index] as number] = index;
    this.#before[this.next(index)] = index;
  }
}
