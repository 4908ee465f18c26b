import type { HeldLock } from "../locks/held-lock.ts";
import type { Wait } from "./wait.ts";

/** The FIFO queue of requests that have no session to wait on. */
export class SessionBacklog {
  readonly #waits = new Set<Wait>();
  readonly #byKey = new Map<string, Set<Wait>>();
  #pollOffset = 0;

  get size(): number {
    return this.#waits.size;
  }

  [Symbol.iterator](): Iterator<Wait> {
    return this.#waits.values();
  }

  has(wait: Wait): boolean {
    return this.#waits.has(wait);
  }

  add(wait: Wait): void {
    this.#waits.add(wait);
    const { key } = wait.lock;
    const same = this.#byKey.get(key);
    if (same === undefined) this.#byKey.set(key, new Set([wait]));
    else same.add(wait);
  }

  delete(wait: Wait): void {
    this.#waits.delete(wait);
    const { key } = wait.lock;
    const same = this.#byKey.get(key);
    if (same?.delete(wait) && same.size === 0) this.#byKey.delete(key);
  }

  /**
   * Chooses the requests to poll: all that hold a gate, since other requests wait for them, and up to
   * `countMax` more. Successive calls rotate through the backlog, so every request is polled eventually.
   */
  nextToPoll(countMax: number): readonly Wait[] {
    const idle = [...this.#waits].filter(({ isTried }) => !isTried);
    const others = idle.filter((wait) => !wait.lock.hasGate && !this.isBehind(wait.lock, wait));
    const start = this.#pollOffset < others.length ? this.#pollOffset : 0;
    this.#pollOffset = start + countMax;
    return [...idle.filter(({ lock }) => lock.hasGate), ...others.slice(start, this.#pollOffset)];
  }

  firstOf(key: string): Wait | undefined {
    return this.#byKey.get(key)?.values().next().value;
  }

  /** Whether a shared request must stay behind an earlier request for the same key. Omit `wait` for a new request. */
  isBehind(lock: HeldLock, wait?: Wait): boolean {
    if (lock.way === "alone") return false;
    for (const other of this.#byKey.get(lock.key) ?? []) {
      if (other === wait) return false;
      if (!lock.isReader || !other.lock.isReader) return true;
    }
    return false;
  }
}
