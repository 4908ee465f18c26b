import { LockError } from "../../api/lock-error.ts";
import type { AcquireRequest, LockProvider } from "../../provider/provider.ts";
import { composeToken } from "../../support/fencing-token.ts";
import { systemRandom } from "../../support/random.ts";
import { FenceBaseGuard } from "./fence-base-guard.ts";
import { RECORD_TTL_MS, requestFor, storeRecord } from "./stored-record.ts";

/** How far new tokens start above old ones. It exceeds a year of microseconds, the unit of clock-based tokens. */
const HEADROOM = 2n ** 45n;
/** Makes the offsets of two moves differ, so that the base of an earlier move is not mistaken for this one's. */
const JITTER = 2 ** 32;
const PROBE_TTL_MS = 10_000;
/** The stored format: the description of the switch lock. */
const RECORD = /^token switch v1, offset (\d{1,30})$/;

interface Backends {
  readonly from: LockProvider;
  readonly to: LockProvider;
  readonly store: LockProvider;
}

/**
 * The fleet-wide, one-way decision to take fencing tokens from the new backend.
 *
 * A holder reads the switch while it has both locks. If it finds the switch set, so does every later holder, and
 * tokens never fall back to the old backend's.
 */
export class TokenSwitch {
  readonly #backends: Backends;
  readonly #name: string;
  readonly #guard: FenceBaseGuard;
  /** Added to the new backend's tokens. Cached, because the switch never changes once set. */
  #offset: bigint | undefined;

  constructor(backends: Backends, id: string) {
    checkStore(backends.store);
    this.#backends = backends;
    this.#name = `holdfast-bridge/${id}`;
    this.#guard = new FenceBaseGuard(backends.store, this.#name);
  }

  /** True for the names of the locks that store the switch. */
  isStoredAs(name: string): boolean {
    return name === this.#name || name === this.#guard.name;
  }

  /** The offset, or undefined if the switch is not set. */
  async read(): Promise<bigint | undefined> {
    if (this.#offset !== undefined) return this.#offset;
    const state = await this.#backends.store.inspect?.(this.#name);
    if (!state?.held) return undefined;
    if (!state.description) {
      // `file()` creates a record before it writes the description.
      const message = `the token switch ${JSON.stringify(this.#name)} is still being written; if this persists, break that lock and switch tokens again`;
      throw new LockError("BACKEND_UNAVAILABLE", message);
    }
    const digits = RECORD.exec(state.description)?.[1];
    if (digits === undefined) {
      const message = `lock ${JSON.stringify(this.#name)} is not a token switch that this version can read; upgrade Holdfast, or use another bridge id if no process has switched tokens with this one`;
      throw new LockError("BACKEND_REJECTED", message);
    }
    this.#offset = BigInt(digits);
    return this.#offset;
  }

  /** True if {@link choose} has to read from the store for this request. */
  needsStore({ fenceBase = 0n }: AcquireRequest): boolean {
    return this.#offset === undefined || this.#guard.needsStore(fenceBase, this.#offset);
  }

  /** Chooses the token of a lock that is held on both backends. */
  async choose(
    { name: lockName, fenceBase = 0n }: AcquireRequest,
    oldToken: bigint,
    newToken: bigint,
  ): Promise<bigint> {
    const offset = await this.read();
    if (offset === undefined) return oldToken;
    await this.#guard.check(fenceBase, offset, lockName);
    if (newToken + offset > oldToken) return newToken + offset;
    const message = `lock ${JSON.stringify(lockName)} was not acquired: the old backend's fencing tokens have overtaken the new backend's; finish the move with a fenceBase of at least ${composeToken(oldToken, 0, fenceBase)}`;
    throw new LockError("BACKEND_REJECTED", message, { lockName });
  }

  /** Sets the switch unless it is set. Resolves with the stored offset; of concurrent calls, the first decides it. */
  async set(fenceBase: bigint | undefined): Promise<bigint> {
    // The base is stored first, so that every process that reads the switch also finds the base.
    await this.#guard.record(fenceBase);
    const offset = (await this.read()) ?? (await this.#create());
    await this.#guard.check(fenceBase ?? 0n, offset);
    return offset;
  }

  async #create(): Promise<bigint> {
    const { from, to, store } = this.#backends;
    const headroom = HEADROOM + BigInt(Math.floor(systemRandom.fraction() * JITTER));
    const gap = (await this.#currentToken(from)) + headroom - (await this.#currentToken(to));
    await storeRecord(store, this.#name, `token switch v1, offset ${gap > 0n ? gap : 0n}`);
    const offset = await this.read();
    if (offset === undefined) throw notSwitched(store);
    return offset;
  }

  async #currentToken(provider: LockProvider): Promise<bigint> {
    const { ttlMsMin, ttlMsMax } = provider.capabilities;
    const ttlMs = Math.max(ttlMsMin, Math.min(ttlMsMax, PROBE_TTL_MS));
    const request = requestFor(`${this.#name}/${systemRandom.holderId()}`, ttlMs);
    const grant = await provider.tryAcquire(request);
    if (!grant.granted) throw notSwitched(provider);
    const { state, fencingToken = 0n } = grant;
    await provider.release({ ...request, ...(state !== undefined && { state }), inDoubt: false });
    return fencingToken;
  }
}

function notSwitched({ name }: LockProvider): LockError {
  const message = `tokens were not switched: ${name} did not grant a lock; retry when it is available`;
  return new LockError("BACKEND_UNAVAILABLE", message);
}

function checkStore({ name, capabilities, inspect }: LockProvider): void {
  const { endsBy, ttlMsMax } = capabilities;
  if (endsBy === "ttl" && inspect !== undefined && ttlMsMax >= RECORD_TTL_MS) return;
  throw new TypeError(
    `${name} cannot store the token switch, which is a lock with a TTL of one year; set switchStore to a backend that can, such as a lease table, or Redis or etcd with ttlMsMax set to ${RECORD_TTL_MS}`,
  );
}
