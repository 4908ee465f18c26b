import { unitsOf } from "../options/share-options.ts";
import type { Holding } from "./holding.ts";

/** The holdings of one name, newest first. It is a linked list, because a `Set` is expensive for the usual single holding. */
export class HoldingList {
  #first: Holding | undefined;
  /** Built at the first lookup, and dropped with the last holding. */
  #byHolderId: Map<string, Holding> | undefined;
  #units = 0;

  get units(): number {
    return this.#units;
  }

  get newest(): Holding | undefined {
    return this.#first;
  }

  all(): readonly Holding[] {
    const holdings: Holding[] = [];
    for (let holding = this.#first; holding; holding = holding.next) holdings.push(holding);
    return holdings;
  }

  /** The newest holding that matches, among the newest `countMax`. */
  find(
    predicate: (holding: Holding) => boolean,
    countMax: number = Number.POSITIVE_INFINITY,
  ): Holding | undefined {
    let holding = this.#first;
    for (let count = 0; holding !== undefined && count < countMax; count += 1) {
      if (predicate(holding)) return holding;
      holding = holding.next;
    }
    return undefined;
  }

  withHolderId(holderId: string): Holding | undefined {
    if (this.#first === undefined) return undefined;
    this.#byHolderId ??= new Map(this.all().map((holding) => [holding.holderId, holding]));
    return this.#byHolderId.get(holderId);
  }

  add(holding: Holding): void {
    holding.next = this.#first;
    if (this.#first !== undefined) this.#first.previous = holding;
    this.#first = holding;
    this.#byHolderId?.set(holding.holderId, holding);
    this.#units += unitsOf(holding.share);
  }

  remove(holding: Holding): void {
    const { previous, next } = holding;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next !== undefined) next.previous = previous;
    holding.previous = undefined;
    holding.next = undefined;
    if (this.#first === undefined) this.#byHolderId = undefined;
    else this.#byHolderId?.delete(holding.holderId);
    this.#units -= unitsOf(holding.share);
  }
}
