/** Names that are never written again would otherwise stay. A forgotten row costs one more short wait. */
const NAME_COUNT_MAX = 4_096;

interface Named {
  readonly name: string;
}

/**
 * The rows that another transaction may keep locked. A statement that waits for such a row would delay every other lock of
 * the provider, and keep its own rows locked against other processes.
 */
export class LockedRows {
  /** The stamp with which each row was found locked, or 0 if it was only part of a statement that waited too long. */
  readonly #stamps = new Map<string, number>();

  includesAny(rows: readonly Named[]): boolean {
    return this.#stamps.size > 0 && rows.some(({ name }) => this.#stamps.has(name));
  }

  stampsOf(rows: readonly Named[]): readonly number[] {
    return rows.map(({ name }) => this.#stamps.get(name) ?? 0);
  }

  add(name: string, stamp = 0): void {
    if (this.#stamps.size >= NAME_COUNT_MAX) this.#stamps.clear();
    this.#stamps.set(name, stamp);
  }

  delete(name: string): void {
    this.#stamps.delete(name);
  }
}
