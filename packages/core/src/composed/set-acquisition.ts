import { type CallContext, withContext } from "../call-context.ts";
import { unwrap } from "../lease/unwrap.ts";
import type { Lease } from "../lease.ts";
import { LockError } from "../lock-error.ts";
import type { Locks } from "../locks.ts";
import type { AcquireOptions } from "../locks-options.ts";
import { systemClock } from "../time/clock.ts";
import type { Speculation } from "../waiting/speculation.ts";

/** Maximum number of concurrent requests, so that a large set does not cause timeouts on a backend without batching. */
const BATCH_SIZE_MAX = 64;

/** One call of `acquire`. Its promises never reject. */
interface Request<Token extends bigint | undefined> {
  readonly name: string;
  readonly result: Promise<{ readonly lease: Lease<Token> } | { readonly error: unknown }>;
  /** See {@link Speculation.isGranted}. */
  readonly isGranted: Promise<boolean> | undefined;
}

/**
 * Acquires the names of one set in sorted order.
 *
 * While the first attempt for a name is in flight, the following names are attempted too, so free names cost one round
 * trip. After a conflict, all locks beyond the conflicting name are released and the remaining names are acquired one by
 * one. A set never keeps a later name while it waits for an earlier name, which rules out deadlocks, and it backs off
 * at most once, which rules out livelocks.
 */
export class SetAcquisition<Token extends bigint | undefined> {
  readonly #locks: Pick<Locks<Token>, "acquire">;
  readonly #options: AcquireOptions;
  readonly #context: CallContext;
  readonly #held = new Map<string, Lease<Token>>();
  readonly #systemStartMs = systemClock.monotonicMs();
  #hadConflict = false;

  constructor(locks: Pick<Locks<Token>, "acquire">, options: AcquireOptions, isReentrant: boolean) {
    this.#locks = locks;
    this.#options = options;
    this.#context = { isReentrant };
  }

  /** Returns a valid lease for every name, or releases all leases and throws. */
  async run(names: readonly string[]): Promise<ReadonlyMap<string, Lease<Token>>> {
    const held = this.#held;
    // The default sort compares code units, so the order does not depend on the locale.
    const sorted = [...new Set(names)].sort();
    try {
      while (held.size < sorted.length) {
        const size = this.#hadConflict ? 1 : BATCH_SIZE_MAX;
        await this.#acquireBatch(sorted.slice(held.size, held.size + size));
      }
      for (const lease of held.values()) lease.assertValid();
      return held;
    } catch (error) {
      await Promise.all([...held.values()].map(releaseUnused));
      throw error;
    }
  }

  /** Acquires the first name, and the following names up to the first conflict. */
  async #acquireBatch(names: readonly string[]): Promise<void> {
    const requests = this.#sendBatch(names);
    // The first request is an ordinary acquire, which keeps its position in the queue after a refusal.
    const keptCount = requests.length === 1 ? 1 : Math.max(1, await countInOrder(requests));
    const [conflict] = await Promise.all(requests.slice(keptCount).map(undo));
    await this.#keep(requests.slice(0, keptCount));
    if (conflict === undefined) return;
    this.#hadConflict = true;
    if ("error" in conflict && this.#isFinal(conflict.error)) throw conflict.error;
  }

  /** Whether the error of an attempt ends the call. An abort after the attempt is reported by the next acquire. */
  #isFinal(error: unknown): boolean {
    if (this.#options.signal?.aborted) return LockError.is(error) && error.code === "ABORTED";
    return this.#remainingOptions().waitMs === 0;
  }

  /** Stops after a request that may wait for a holder, because no later name may be held during that wait. */
  #sendBatch(names: readonly string[]): readonly Request<Token>[] {
    // The first acquire receives the caller's options unchanged, so that it validates them.
    const options = this.#held.size === 0 ? this.#options : this.#remainingOptions();
    const requests: Request<Token>[] = [];
    for (const name of names) {
      const speculation: Speculation = { isAhead: requests.length > 0 };
      // Only a `Locks` that receives the call synchronously sees the speculation. Any other `acquire` might ignore it.
      this.#context.speculation = speculation;
      const promise = this.#acquire(name, options);
      this.#context.speculation = undefined;
      requests.push({ name, result: resultOf(promise), isGranted: speculation.isGranted });
      // A wrapper that returns its own promise may wait for another lock, or treat a refused attempt as a failure.
      if (speculation.isGranted === undefined || speculation.promise !== promise) break;
    }
    return requests;
  }

  #acquire(name: string, options: AcquireOptions): Promise<Lease<Token>> {
    try {
      return this.#locks.acquire(name, withContext(options, this.#context));
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** Records all leases before it throws the first error, so that none is left unreleased. */
  async #keep(requests: readonly Request<Token>[]): Promise<void> {
    const errors: unknown[] = [];
    const record = async (request: Request<Token>): Promise<void> => {
      const result = await request.result;
      if ("lease" in result) this.#held.set(request.name, result.lease);
      else errors.push(result.error);
    };
    await Promise.all(requests.map(record));
    if (errors.length > 0) throw errors[0];
  }

  /** Uses the clock and the default `waitMs` of the `Locks` if they are known, and otherwise the system clock. */
  #remainingOptions(): AcquireOptions {
    const options = this.#options;
    const { settings, startedAtMs = this.#systemStartMs } = this.#context.receiver ?? {};
    const waitMs = options.waitMs ?? settings?.defaults.waitMs;
    if (waitMs === undefined) return options;
    const waitedMs = (settings?.clock ?? systemClock).monotonicMs() - startedAtMs;
    return { ...options, waitMs: Math.max(0, Math.ceil(waitMs - waitedMs)) };
  }
}

type AnyRequest = Request<bigint | undefined>;

async function resultOf<Token extends bigint | undefined>(
  promise: Promise<Lease<Token>>,
): Request<Token>["result"] {
  try {
    return { lease: await promise };
  } catch (error) {
    return { error };
  }
}

/** Returns the number of requests before the first attempt that was refused or failed. */
async function countInOrder(requests: readonly AnyRequest[]): Promise<number> {
  for (const [index, { isGranted }] of requests.entries()) {
    if ((await isGranted) === false) return index;
  }
  return requests.length;
}

async function undo(request: AnyRequest): AnyRequest["result"] {
  const result = await request.result;
  if ("lease" in result) await releaseUnused(result.lease);
  return result;
}

/** No work ran under the lock, so its minimum hold does not apply. */
async function releaseUnused(lease: Lease): Promise<void> {
  unwrap(lease)?.cancelMinHold();
  await lease.release();
}
