import type { CallSite } from "../tracking/at-caller.ts";

/** Capturing a stack can cost half as much as a lock on a server, so call sites are sampled at this average interval. */
const SAMPLE_INTERVAL_MS = 100;
const SAMPLE_BURST_MAX = 20;
/** Maximum number of distinct forgotten-lease warnings for one `LockManager`. */
const WARNING_COUNT_MAX = 1_000;

/** Samples call sites, limited by a token bucket. */
export class CallSiteSampler {
  #spentUntilMs: number = Number.NEGATIVE_INFINITY;

  /** The trace omits `method` and the frames above it. */
  sample(nowMs: number, method: (...args: never[]) => unknown): CallSite | undefined {
    if (nowMs - this.#spentUntilMs < SAMPLE_INTERVAL_MS) return undefined;
    const oldestMs = nowMs - SAMPLE_INTERVAL_MS * SAMPLE_BURST_MAX;
    this.#spentUntilMs = Math.max(this.#spentUntilMs, oldestMs) + SAMPLE_INTERVAL_MS;
    const callSite = {};
    Error.captureStackTrace(callSite, method);
    return callSite as CallSite;
  }
}

export interface TrackableLease {
  readonly name: string;
  /** True if the program may depend on the lease without keeping a reference to it. */
  readonly isObserved: boolean;
}

interface Forgotten {
  readonly reported: Set<string>;
  readonly name: string;
  readonly stack: string | undefined;
}

const registry = new FinalizationRegistry<Forgotten>(warnOnce);

/**
 * The reference from a lock to its current lease. It becomes weak at the first renewal, so that a lease that the
 * program dropped without releasing is garbage collected and reported. The lock stays held, since that may be intended.
 */
export class LeaseRef<Lease extends TrackableLease> {
  #strong: Lease | undefined;
  #weak: WeakRef<Lease> | undefined;
  #callSite: CallSite | undefined;

  constructor(lease: Lease, callSite: CallSite | undefined) {
    this.#strong = lease;
    this.#callSite = callSite;
  }

  get lease(): Lease | undefined {
    return this.#strong ?? this.#weak?.deref();
  }

  weaken(reported: Set<string>): void {
    const lease = this.#strong;
    if (lease === undefined || lease.isObserved) return;
    // An unformatted trace references the called functions, which may reference the lease.
    registry.register(lease, { reported, name: lease.name, stack: this.#callSite?.stack }, this);
    this.#weak = new WeakRef(lease);
    this.#strong = undefined;
    this.#callSite = undefined;
  }

  /** Makes the reference strong again and cancels the warning. */
  stopTracking(): void {
    if (this.#weak === undefined) return;
    registry.unregister(this);
    this.#strong = this.#weak.deref();
    this.#weak = undefined;
  }
}

function warnOnce({ reported, name, stack }: Forgotten): void {
  const key = stack ?? name;
  if (reported.has(key) || reported.size >= WARNING_COUNT_MAX) return;
  reported.add(key);
  const message = `lock ${JSON.stringify(name)} will be renewed forever: its lease was garbage collected without being released`;
  const origin = stack === undefined ? "" : ` It was acquired${stack.replace(/^.*/, "")}`;
  process.emitWarning(message, {
    type: "HoldfastWarning",
    code: "HOLDFAST_FORGOTTEN_LEASE",
    detail: `Release the lease, or keep it and listen to its signal.${origin}`,
  });
}
