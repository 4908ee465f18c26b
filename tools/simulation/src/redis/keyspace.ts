import { WRONG_TYPE } from "./reply-error.ts";
import { UndoLog } from "./undo-log.ts";

/** A hash. A sorted set is stored likewise, and sorted when it is read. */
type Fields = ReadonlyMap<string, string>;
type Scores = ReadonlyMap<string, number>;
type Collection =
  | { readonly type: "hash"; readonly items: Fields }
  | { readonly type: "zset"; readonly items: Scores };

/** A key's value and expiry. It is immutable, so that the undo log can keep the old entry. */
interface Entry {
  /** Undefined for a type that the adapter never reads, such as a set. */
  readonly value: string | Collection | undefined;
  /** On the server's clock; infinite if the key has no TTL. */
  readonly expiresAtMs: number;
}

const NO_FIELDS: Fields = new Map();
const NO_SCORES: Scores = new Map();
const NEVER = Number.POSITIVE_INFINITY;
/** The window of writes that a crash can lose with `appendfsync everysec`. */
const UNFLUSHED_US = 1_000_000;

/**
 * The keys of a simulated server. As in Redis, expiry uses the wall clock, so a clock jump shifts it, and a key still
 * exists during the millisecond in which it expires.
 */
export class Keyspace {
  readonly #entries = new Map<string, Entry>();
  readonly #unflushed = new UndoLog<Entry>(UNFLUSHED_US);
  readonly #publish: (channel: string, message: string) => number;
  #nowUs = 0;
  #nowMs = 0;

  /** `publish` delivers a message and returns the number of subscribers. */
  constructor(publish: (channel: string, message: string) => number) {
    this.#publish = publish;
  }

  /** The server's clock at the start of the current command. It does not advance during a script. */
  get nowUs(): number {
    return this.#nowUs;
  }

  /** Sets the time in microseconds since the epoch. It can move backwards. */
  setClock(nowUs: number): void {
    this.#nowUs = nowUs;
    this.#nowMs = Math.floor(nowUs / 1_000);
  }

  /** Like MGET: undefined if the key is missing or not a string. */
  peek(key: string): string | undefined {
    const value = this.#live(key)?.value;
    return typeof value === "string" ? value : undefined;
  }

  /** Like GET: undefined if the key is missing. Throws WRONGTYPE if it is not a string. */
  get(key: string): string | undefined {
    const entry = this.#live(key);
    if (entry === undefined) return undefined;
    if (typeof entry.value !== "string") throw WRONG_TYPE;
    return entry.value;
  }

  /** Like HGETALL: empty if the key is missing. Throws WRONGTYPE if it is not a hash. */
  fields(key: string): Fields {
    const value = this.#collection(key);
    if (value === undefined) return NO_FIELDS;
    if (value.type !== "hash") throw WRONG_TYPE;
    return value.items;
  }

  /** Returns a sorted set's scores, unsorted; empty if the key is missing. Throws WRONGTYPE for another type. */
  scores(key: string): Scores {
    const value = this.#collection(key);
    if (value === undefined) return NO_SCORES;
    if (value.type !== "zset") throw WRONG_TYPE;
    return value.items;
  }

  /** Replaces a hash and keeps its expiry. An empty hash is deleted. */
  setFields(key: string, items: Fields): void {
    this.#setCollection(key, { type: "hash", items });
  }

  /** Replaces a sorted set and keeps its expiry. An empty set is deleted. */
  setScores(key: string, items: Scores): void {
    this.#setCollection(key, { type: "zset", items });
  }

  has(key: string): boolean {
    return this.#live(key) !== undefined;
  }

  /** Whether the key has a type that the adapter never uses. */
  isForeign(key: string): boolean {
    const entry = this.#live(key);
    return entry !== undefined && entry.value === undefined;
  }

  /** Like SET, with PX if a TTL is given. Any earlier expiry is replaced. */
  set(key: string, value: string | undefined, ttlMs: number = NEVER): void {
    this.#write(key, { value, expiresAtMs: this.#nowMs + ttlMs });
  }

  /** Like PEXPIRE with a positive TTL: false if the key is missing. */
  expire(key: string, ttlMs: number): boolean {
    const entry = this.#live(key);
    if (entry === undefined) return false;
    this.#write(key, { value: entry.value, expiresAtMs: this.#nowMs + ttlMs });
    return true;
  }

  /** Like PTTL: -2 if the key is missing, and -1 if it has no expiry. */
  remainingMs(key: string): number {
    const entry = this.#live(key);
    if (entry === undefined) return -2;
    return entry.expiresAtMs === NEVER ? -1 : entry.expiresAtMs - this.#nowMs;
  }

  /** Like DEL: false if the key is missing. */
  delete(key: string): boolean {
    const entry = this.#live(key);
    if (entry === undefined) return false;
    this.#unflushed.add(key, entry, this.#nowUs);
    this.#entries.delete(key);
    return true;
  }

  publish(channel: string, message: string): number {
    return this.#publish(channel, message);
  }

  /** Returns the live keys in creation order. */
  keys(): readonly string[] {
    return [...this.#entries.keys()].filter((key) => this.has(key));
  }

  clear(): void {
    for (const key of this.keys()) this.delete(key);
  }

  /** Simulates a crash without persistence. */
  loseEverything(): void {
    this.#entries.clear();
    this.#unflushed.clear();
  }

  /** Simulates a crash that loses the last second of writes. */
  loseLastSecond(): void {
    this.#unflushed.undo(this.#nowUs, (key, before) => {
      if (before === undefined) this.#entries.delete(key);
      else this.#entries.set(key, before);
    });
  }

  /** Simulates a crash after all writes were flushed to disk. */
  loseNothing(): void {
    this.#unflushed.clear();
  }

  #collection(key: string): Collection | undefined {
    const entry = this.#live(key);
    if (entry === undefined) return undefined;
    if (typeof entry.value !== "object") throw WRONG_TYPE;
    return entry.value;
  }

  #setCollection(key: string, value: Collection): void {
    const expiresAtMs = this.#live(key)?.expiresAtMs ?? NEVER;
    if (value.items.size === 0) this.delete(key);
    else this.#write(key, { value, expiresAtMs });
  }

  #write(key: string, entry: Entry): void {
    this.#unflushed.add(key, this.#entries.get(key), this.#nowUs);
    this.#entries.set(key, entry);
  }

  #live(key: string): Entry | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined || entry.expiresAtMs >= this.#nowMs) return entry;
    this.#unflushed.add(key, entry, this.#nowUs);
    this.#entries.delete(key);
    return undefined;
  }
}
