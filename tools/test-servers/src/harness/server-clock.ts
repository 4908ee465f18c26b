import { closeSync, openSync, unlinkSync, writeSync } from "node:fs";
import { join } from "node:path";
import { clockShim } from "./clock-shim.ts";

const NS_PER_MS = 1e6;
const PPM = 1e6;
/** The clock file holds 64-bit integers: a version counter, followed by the clock's parameters. */
const NUMBER_BYTES = 8;
const VERSION_AT = 0;
const CLOCK_AT = NUMBER_BYTES;
const RATE_PPM_MAX = 1e6;

let clockCount = 0;

/**
 * An adjustable wall clock for `startRedis({ clock })`, or for any local process started with `environment`. Monotonic
 * clocks, timers and sleeps are unaffected. Go programs such as etcd bypass the C library and read the real time.
 * libfaketime is not used because it hangs Debian's redis-server, whose allocator reads the time before initialization.
 *
 * The constructor throws unless `clockShim().available` is true.
 */
export class ServerClock implements Disposable {
  /** The environment variables that make a process use this clock. */
  readonly environment: Readonly<Record<"LD_PRELOAD" | "HOLDFAST_CLOCK_FILE", string>>;
  readonly #path: string;
  readonly #file: number;
  #version = 0n;
  #sinceMs = Date.now();
  #offsetMs = 0;
  #ratePpm = 0;

  constructor() {
    const shim = clockShim();
    if (!shim.available) throw new Error(shim.explanation);
    clockCount += 1;
    this.#path = join(shim.folder, `clock-${clockCount}`);
    this.#file = openSync(this.#path, "wx", 0o644);
    this.#write();
    this.environment = { LD_PRELOAD: shim.library, HOLDFAST_CLOCK_FILE: this.#path };
  }

  /** The current offset from real time. Negative if the clock is behind. */
  get offsetMs(): number {
    return this.#offsetAt(Date.now());
  }

  /** Steps the clock forward, or backward if `byMs` is negative. */
  jump(byMs: number): void {
    if (!Number.isFinite(byMs)) throw new RangeError(`byMs is ${byMs}, expected a number`);
    this.#set(this.offsetMs + byMs, this.#ratePpm);
  }

  /** Sets the drift rate in parts per million: positive is fast, negative is slow. The current offset is kept. */
  run(ratePpm: number): void {
    if (!(Math.abs(ratePpm) < RATE_PPM_MAX)) {
      throw new RangeError(`ratePpm is ${ratePpm}, expected a magnitude below ${RATE_PPM_MAX}`);
    }
    this.#set(this.offsetMs, ratePpm);
  }

  /** Steps the clock back to real time and removes any drift. */
  reset(): void {
    this.#set(0, 0);
  }

  /** Running processes keep the current settings. New processes can no longer use this clock. */
  [Symbol.dispose](): void {
    closeSync(this.#file);
    unlinkSync(this.#path);
  }

  #offsetAt(nowMs: number): number {
    return this.#offsetMs + ((nowMs - this.#sinceMs) * this.#ratePpm) / PPM;
  }

  #set(offsetMs: number, ratePpm: number): void {
    this.#sinceMs = Date.now();
    this.#offsetMs = offsetMs;
    this.#ratePpm = ratePpm;
    this.#write();
  }

  /** An odd version makes readers retry; see clock-shim.c. */
  #write(): void {
    this.#put([this.#version + 1n], VERSION_AT);
    this.#put(
      [nanoseconds(this.#sinceMs), nanoseconds(this.#offsetMs), BigInt(Math.round(this.#ratePpm))],
      CLOCK_AT,
    );
    this.#version += 2n;
    this.#put([this.#version], VERSION_AT);
  }

  #put(numbers: readonly bigint[], at: number): void {
    writeSync(this.#file, new BigInt64Array(numbers), 0, numbers.length * NUMBER_BYTES, at);
  }
}

/** Wraps a command so that it uses `clock`. `env` uses exec, so the program keeps the child's pid. */
export function withClock(
  clock: ServerClock | undefined,
  command: readonly string[],
): readonly string[] {
  if (clock === undefined) return command;
  return ["env", ...Object.entries(clock.environment).map((pair) => pair.join("=")), ...command];
}

function nanoseconds(ms: number): bigint {
  return BigInt(Math.round(ms * NS_PER_MS));
}
