/*
 * The meaning of a row. Every client replays the same operations through these rules, so they are part of the stored
 * format: clients that disagree can both hold a lock. Any change in behavior requires a new ROW_FORMAT.
 *
 * Times are microseconds on the server's clock.
 */

/** How long a waiter keeps its position without repeating its request. */
export const WAITER_LIFE_US = 3_000_000;
/** These limits bound the size of a row. Further requests are refused. */
const HOLDER_COUNT_MAX = 10_000;
export const WAITER_COUNT_MAX = 1_000;

export const EXCLUSIVE = 1;
export const UNLIMITED = 0;

interface Demand {
  /** A hash of the holder ID. */
  readonly id: string;
  /** `EXCLUSIVE`, `UNLIMITED`, or the capacity of a semaphore. */
  readonly limit: number;
  readonly units: number;
}

interface Entry {
  readonly id: string;
  readonly until: number;
}

export interface Holder extends Demand, Entry {
  readonly token: number;
  /** The ID of the note that last granted or renewed the lease. */
  readonly note: string;
  readonly text?: string | undefined;
}

export interface State {
  readonly holders: readonly Holder[];
  readonly waiters: readonly (Demand & Entry)[];
  readonly tombstones: readonly Entry[];
}

export interface Acquire extends Demand {
  readonly op: "acquire";
  readonly us: number;
  readonly wait: boolean;
  readonly text?: string | undefined;
}

/** `us` is the lifetime of the lease or, for a release, of its tombstone (0 for none). */
export type Operation =
  | Acquire
  | { readonly op: "renew"; readonly id: string; readonly us: number; readonly final: boolean }
  | { readonly op: "release"; readonly id: string; readonly us: number }
  | { readonly op: "break"; readonly token: string };

/** An operation that has no effect, because no holder has an empty ID. */
export const NO_OPERATION: Operation = { op: "release", id: "", us: 0 };

/** The operations of one write, with the stamp that the server gave them. */
export interface Note {
  readonly id: string;
  readonly stamp: number;
  readonly operations: readonly Operation[];
}

/** The unexpired entries of a row at one moment. Maps keep them in order of arrival. */
export class Ledger {
  readonly holders: Map<string, Holder>;
  readonly waiters: Map<string, Demand & Entry>;
  readonly #tombstones: Map<string, Entry>;

  constructor(state: State, nowUs: number) {
    this.holders = unexpired(state.holders, nowUs);
    this.waiters = unexpired(state.waiters, nowUs);
    this.#tombstones = unexpired(state.tombstones, nowUs);
  }

  get state(): State {
    return {
      holders: [...this.holders.values()],
      waiters: [...this.waiters.values()],
      tombstones: [...this.#tombstones.values()],
    };
  }

  /** A request may pass earlier waiters only if it and all of them could hold the lock together. */
  admits(demand: Demand): boolean {
    if (this.holders.size >= HOLDER_COUNT_MAX) return false;
    let units = demand.units;
    let capacity = capacityOf(demand);
    for (const holder of this.holders.values()) {
      if (holder.limit === EXCLUSIVE) return false;
      units += holder.units;
    }
    for (const waiter of this.waiters.values()) {
      if (waiter.id === demand.id) break;
      units += waiter.units;
      capacity = Math.min(capacity, capacityOf(waiter));
    }
    return units <= capacity;
  }

  /** Applies a note. Returns, for each operation, whether it granted, renewed or ended a lease. */
  apply(note: Note, afterEach?: (operation: Operation) => void): readonly boolean[] {
    const firstToken = note.stamp - note.operations.length + 1;
    return note.operations.map((operation, at) => {
      const result = this.#applyOne(operation, note, firstToken + at);
      afterEach?.(operation);
      return result;
    });
  }

  #applyOne(operation: Operation, note: Note, token: number): boolean {
    switch (operation.op) {
      case "acquire":
        return this.#renew(operation, note) || this.#acquire(operation, note, token);
      case "renew":
        return this.#renew(operation, note);
      case "release": {
        const { id, us } = operation;
        if (us > 0) this.#tombstones.set(id, { id, until: note.stamp + us });
        this.waiters.delete(id);
        return this.holders.delete(id);
      }
      case "break":
        return this.#break(operation.token);
      default:
        throw new TypeError("unknown operation");
    }
  }

  #acquire(operation: Acquire, note: Note, token: number): boolean {
    const { id, limit, units, us, text, wait } = operation;
    if (this.#tombstones.has(id)) return false;
    if (this.admits(operation)) {
      this.waiters.delete(id);
      this.holders.set(id, {
        id,
        limit,
        units,
        until: note.stamp + us,
        token,
        note: note.id,
        text,
      });
      return true;
    }
    if (wait && (this.waiters.has(id) || this.waiters.size < WAITER_COUNT_MAX)) {
      this.waiters.set(id, { id, limit, units, until: note.stamp + WAITER_LIFE_US });
    }
    return false;
  }

  /** Only a final renewal can shorten a lease, because an ordinary one may arrive after a longer one. */
  #renew({ id, us, final }: { id: string; us: number; final?: boolean }, note: Note): boolean {
    const holder = this.holders.get(id);
    if (holder === undefined) return false;
    const until = Math.max(note.stamp + us, final ? 0 : holder.until);
    this.holders.set(id, { ...holder, until, note: note.id });
    return true;
  }

  #break(token: string): boolean {
    const isHeld = [...this.holders.values()].some(
      (holder) => token === "any" || token === String(holder.token),
    );
    if (isHeld) this.holders.clear();
    return isHeld;
  }
}

function capacityOf({ limit }: Demand): number {
  return limit === UNLIMITED ? Number.POSITIVE_INFINITY : limit;
}

function unexpired<Kept extends Entry>(entries: readonly Kept[], nowUs: number): Map<string, Kept> {
  const kept = new Map<string, Kept>();
  for (const entry of entries) if (entry.until > nowUs) kept.set(entry.id, entry);
  return kept;
}
