/** The source of all randomness in Holdfast, so that a seeded implementation can replay a run. */
export interface Random {
  /** Returns an unguessable holder ID: 132 bits as 22 base64url characters. */
  holderId(): string;
  /** Uniform in [0, 1), for jitter only. */
  fraction(): number;
}

const HOLDER_ID_LENGTH = 22;
/** Each ID is a slice of a longer string and keeps that string in memory, so the strings are short. */
const IDS_PER_TEXT = 8;
/** 33 bytes encode to 44 base64url characters, or two IDs. */
const BYTES_PER_TEXT = (IDS_PER_TEXT / 2) * 33;
/** Filling the buffer takes microseconds, so one fill serves many strings. */
const TEXTS_PER_FILL = 128;

class SystemRandom implements Random {
  readonly #bytes = Buffer.allocUnsafeSlow(TEXTS_PER_FILL * BYTES_PER_TEXT);
  #byteAt = this.#bytes.length;
  #text = "";
  #textAt = 0;

  holderId(): string {
    if (this.#textAt >= this.#text.length) this.#nextText();
    const id = this.#text.slice(this.#textAt, this.#textAt + HOLDER_ID_LENGTH);
    this.#textAt += HOLDER_ID_LENGTH;
    return id;
  }

  fraction(): number {
    return Math.random();
  }

  #nextText(): void {
    if (this.#byteAt >= this.#bytes.length) {
      // Loaded lazily, because importing it takes as long as importing the rest of the package.
      process.getBuiltinModule("node:crypto").randomFillSync(this.#bytes);
      this.#byteAt = 0;
    }
    const end = this.#byteAt + BYTES_PER_TEXT;
    this.#text = this.#bytes.toString("base64url", this.#byteAt, end);
    this.#byteAt = end;
    this.#textAt = 0;
  }
}

/** The default random source. Holder IDs come from the cryptographic generator. */
export const systemRandom: Random = new SystemRandom();
