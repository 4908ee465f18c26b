import { createHash } from "node:crypto";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";

const HOLDER_ID_LENGTH = 22;
const BASE64URL = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const WORDS = 2 ** 32;

/**
 * Pseudo-random numbers derived from `--seed`. Each subsystem has its own stream, so an extra draw in
 * one subsystem does not change the numbers of the others.
 */
export class RandomStream {
  readonly #generator: { next(): number };

  constructor(seed: number, subsystem: string) {
    const hash = createHash("sha256").update(`${seed}:${subsystem}`).digest();
    this.#generator = xoroshiro128plus(hash.readInt32LE(0));
  }

  /** Uniform in [0, 1). */
  fraction(): number {
    return (this.#generator.next() >>> 0) / WORDS;
  }

  holderId(): string {
    let id = "";
    let bits = 0;
    for (let index = 0; index < HOLDER_ID_LENGTH; index += 1) {
      if (index % 5 === 0) bits = this.#generator.next() >>> 0;
      id += BASE64URL[bits & 63];
      bits >>>= 6;
    }
    return id;
  }

  /** A whole number from `min` to `max`, both included. */
  integer(min: number, max: number): number {
    return min + Math.floor(this.fraction() * (max - min + 1));
  }

  /** Uniform in [`min`, `max`). */
  between(min: number, max: number): number {
    return min + this.fraction() * (max - min);
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  pick<Item>(items: readonly Item[]): Item {
    if (items.length === 0) throw new RangeError("cannot pick from an empty list");
    return items[this.integer(0, items.length - 1)] as Item;
  }

  /** Returns a copy of `items` in random order. */
  shuffled<Item>(items: readonly Item[]): readonly Item[] {
    const left = [...items];
    return items.map(() => left.splice(this.integer(0, left.length - 1), 1)[0] as Item);
  }
}
