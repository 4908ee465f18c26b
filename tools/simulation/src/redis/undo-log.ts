/** A key's value before one write. */
interface Undone<Value> {
  readonly key: string;
  readonly before: Value | undefined;
  readonly atUs: number;
}

/** The list is compacted when at least this many entries, and half of all entries, are obsolete. */
const DROPPED_MIN = 256;

/**
 * Records the writes of the last `windowUs` with their previous values, so that a crash can revert them. If the clock
 * jumps back, writes are kept for longer.
 */
export class UndoLog<Value> {
  readonly #windowUs: number;
  #writes: Undone<Value>[] = [];
  #oldest = 0;

  constructor(windowUs: number) {
    this.#windowUs = windowUs;
  }

  add(key: string, before: Value | undefined, atUs: number): void {
    this.#writes.push({ key, before, atUs });
    this.#dropBefore(atUs - this.#windowUs);
  }

  /** Reverts the writes of the window before `nowUs`, newest first, and clears the log. */
  undo(nowUs: number, restore: (key: string, before: Value | undefined) => void): void {
    this.#dropBefore(nowUs - this.#windowUs);
    for (let at = this.#writes.length - 1; at >= this.#oldest; at -= 1) {
      const write = this.#writes[at];
      if (write !== undefined) restore(write.key, write.before);
    }
    this.clear();
  }

  clear(): void {
    this.#writes.length = 0;
    this.#oldest = 0;
  }

  #dropBefore(atUs: number): void {
    const writes = this.#writes;
    let oldest = this.#oldest;
    for (let write = writes[oldest]; write !== undefined && write.atUs < atUs;) {
      oldest += 1;
      write = writes[oldest];
    }
    this.#oldest = oldest;
    if (oldest < DROPPED_MIN || oldest * 2 < writes.length) return;
    this.#writes = writes.slice(oldest);
    this.#oldest = 0;
  }
}
