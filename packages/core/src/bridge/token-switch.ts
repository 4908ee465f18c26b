import { composeToken } from "../fencing-token.ts";
import { LockError } from "../lock-error.ts";
import type { AcquireRequest, LockProvider } from "../provider/provider.ts";
import { systemRandom } from "../random.ts";

/** The switch is stored as a lock with this TTL, so a backend needs no other storage feature. */
const SWITCH_TTL_MS = 365 * 24 * 3_600_000;
/** How far new tokens start above old ones. It exceeds a year of microseconds, the unit of clock-based tokens. */
const HEADROOM = 2n ** 45n;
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
  readonly name: string;
  /** Added to the new backend's tokens. Cached, because the switch never changes once set. */
  #offset: bigint | undefined;

  constructor(backends: Backends, id: string) {
    checkStore(backends.store);
    this.#backends = backends;
    this.name = `holdfast-bridge/${id}`;
  }

  /** The offset, or undefined if the switch is not set. */
  async read(): Promise<bigint | undefined> {
    if (this.#offset !== undefined) return this.#offset;
    const state = await this.#backends.store.inspect?.(this.name);
    if (!state?.held) return undefined;
    if (!state.description) {
      // `file()` creates a record before it writes the description.
      const message = `the token switch ${JSON.stringify(this.name)} is still being written; if this persists, break that lock and switch tokens again`;
      throw new LockError("BACKEND_UNAVAILABLE", message);
    }
    const digits = RECORD.exec(state.description)?.[1];
    if (digits === undefined) {
      const message = `lock ${JSON.stringify(this.name)} is not a token switch that this version can read; upgrade Holdfast or use another bridge id`;
      throw new LockError("BACKEND_REJECTED", message);
    }
    this.#offset = BigInt(digits);
    return this.#offset;
  }

  /** Chooses the token of a lock that is held on both backends. */
  async choose(lockName: string, oldToken: bigint, newToken: bigint): Promise<bigint> {
    const offset = await this.read();
    if (offset === undefined) return oldToken;
    if (newToken + offset > oldToken) return newToken + offset;
    const message = `lock ${JSON.stringify(lockName)} was not acquired: the old backend's fencing tokens have overtaken the new backend's; finish the move with a fenceBase of at least ${composeToken(oldToken, 0, 0n)}`;
    throw new LockError("BACKEND_REJECTED", message, { lockName });
  }

  /** Sets the switch unless it is set. Resolves with the stored offset; of concurrent calls, the first decides it. */
  async set(): Promise<bigint> {
    const existing = await this.read();
    if (existing !== undefined) return existing;
    const { from, to, store } = this.#backends;
    const gap = (await this.#currentToken(from)) + HEADROOM - (await this.#currentToken(to));
    const description = `token switch v1, offset ${gap > 0n ? gap : 0n}`;
    // An unknown outcome is not cleaned up, because other processes may already have read the switch.
    await store.tryAcquire({ ...requestFor(this.name, SWITCH_TTL_MS), description });
    const offset = await this.read();
    if (offset === undefined) throw notSwitched(store);
    return offset;
  }

  async #currentToken(provider: LockProvider): Promise<bigint> {
    const { ttlMsMin, ttlMsMax } = provider.capabilities;
    const ttlMs = Math.max(ttlMsMin, Math.min(ttlMsMax, PROBE_TTL_MS));
    const request = requestFor(`${this.name}/${systemRandom.holderId()}`, ttlMs);
    const grant = await provider.tryAcquire(request);
    if (!grant.granted) throw notSwitched(provider);
    const { state, fencingToken = 0n } = grant;
    await provider.release({ ...request, ...(state !== undefined && { state }), inDoubt: false });
    return fencingToken;
  }
}

function requestFor(name: string, ttlMs: number): AcquireRequest {
  return { name, ttlMs, holderId: systemRandom.holderId(), mode: "exclusive", renewable: false };
}

function notSwitched({ name }: LockProvider): LockError {
  const message = `tokens were not switched: ${name} did not grant a lock; retry when it is available`;
  return new LockError("BACKEND_UNAVAILABLE", message);
}

function checkStore({ name, capabilities, inspect }: LockProvider): void {
  const { endsBy, ttlMsMax, ttlMsMaxOption } = capabilities;
  const isPersistent = endsBy === "ttl" && inspect !== undefined;
  if (isPersistent && ttlMsMax >= SWITCH_TTL_MS) return;
  const raise =
    isPersistent && ttlMsMaxOption ? `, or set ${ttlMsMaxOption} to ${SWITCH_TTL_MS}` : "";
  throw new TypeError(
    `${name} cannot store the token switch, which is a lock with a TTL of one year; set switchStore to a backend that can${raise}`,
  );
}
