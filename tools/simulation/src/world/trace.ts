import { createHash } from "node:crypto";
import { NS_PER_MS } from "./nanoseconds.ts";

/** Lines are hashed in batches, for speed. */
const LINES_PER_UPDATE = 256;
const HASH_DIGITS = 16;

/** A log of a run's events with a running hash. Equal hashes mean identical runs. */
export class Trace {
  readonly #hash = createHash("sha256");
  readonly #print: ((line: string) => void) | undefined;
  readonly #nowNs: () => number;
  #lines: string[] = [];

  /** `print` receives each formatted line as it is added. */
  constructor(nowNs: () => number, print?: (line: string) => void) {
    this.#nowNs = nowNs;
    this.#print = print;
  }

  add(who: string, what: string): void {
    const nowNs = this.#nowNs();
    this.#lines.push(`${nowNs} ${who} ${what}`);
    this.#print?.(`${(nowNs / NS_PER_MS).toFixed(6).padStart(14)} ${who.padEnd(9)} ${what}`);
    if (this.#lines.length >= LINES_PER_UPDATE) this.#update();
  }

  /** Returns the hash. It can be called only once. */
  digest(): string {
    this.#update();
    return this.#hash.digest("hex").slice(0, HASH_DIGITS);
  }

  #update(): void {
    this.#hash.update(this.#lines.join("\n"));
    this.#lines = [];
  }
}
