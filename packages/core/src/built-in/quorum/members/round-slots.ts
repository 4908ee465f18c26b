/** More simultaneous rounds would use up each other's member timeouts and validity, and delay renewals. */
const SLOT_COUNT = 512;

/** Limits the acquire rounds of one quorum. Further attempts wait in FIFO order, before their validity starts. */
export class RoundSlots {
  readonly #queue = new Set<(hasSlot: boolean) => void>();
  /** Created for each burst, because a new iterator would have to skip every entry that was deleted. */
  #oldest: Iterator<(hasSlot: boolean) => void, undefined> | undefined;
  #takenCount = 0;

  /** If this returns false, call {@link wait}. */
  take(): boolean {
    if (this.#takenCount >= SLOT_COUNT) return false;
    this.#takenCount += 1;
    return true;
  }

  /** Resolves with false if `signal` aborts before a slot is free. */
  wait(signal: AbortSignal | undefined): Promise<boolean> {
    if (signal?.aborted) return Promise.resolve(false);
    return new Promise((resolve) => {
      const onAbort = (): void => leave(false);
      const leave = (hasSlot: boolean): void => {
        this.#queue.delete(leave);
        signal?.removeEventListener("abort", onAbort);
        resolve(hasSlot);
      };
      this.#queue.add(leave);
      signal?.addEventListener("abort", onAbort);
    });
  }

  free(): void {
    if (this.#queue.size === 0) {
      this.#oldest = undefined;
      this.#takenCount -= 1;
      return;
    }
    this.#oldest ??= this.#queue.values();
    this.#oldest.next().value?.(true);
  }
}
