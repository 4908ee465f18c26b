import { LockError } from "../../../api/lock-error.ts";
import { abortedError } from "../../../provider/common-errors.ts";
import type { AcquireRequest, Claim } from "../../../provider/provider.ts";
import { Tombstones } from "../../../provider/tombstones.ts";
import type { Clock } from "../../../time/clock.ts";
import type { Batcher, WriteOptions } from "../batching/batcher.ts";
import type { IsNeeded, Receipt } from "../batching/request-queue.ts";
import { restated } from "../connections/errors.ts";
import type { TableSettings } from "../options.ts";
import type { Reading } from "../rows/views.ts";
import type { Acquire, Operation } from "../rules.ts";
import type { AnyStore, Blocker } from "../store.ts";
import { acquireDurability } from "./durability.ts";
import { LeaseTimes } from "./lease-times.ts";

/** What an abandoned attempt may have left: nothing, an entry in the row, or a write that can still arrive. */
type Remains = "nothing" | "entry" | "write";

/** Sends the requests of attempts, and remembers what each attempt may have left in its row. */
export class AttemptWrites {
  readonly #store: AnyStore;
  readonly #times: LeaseTimes;
  readonly #batcher: Batcher;
  readonly #clock: Clock;
  /** The last write of each attempt that is running or still needs cleanup, unless it is known to have no entry. */
  readonly #lastWrites = new Map<string, Promise<unknown> | "nothing">();
  readonly #abandoned = new Tombstones();

  constructor(store: AnyStore, batcher: Batcher, { clock, retentionMs }: TableSettings) {
    this.#store = store;
    this.#times = new LeaseTimes(store.timeBound, retentionMs);
    this.#batcher = batcher;
    this.#clock = clock;
  }

  /** True if the attempt was aborted or abandoned, and must send nothing that could take the lock. */
  isOver({ holderId, signal }: AcquireRequest): boolean {
    return signal?.aborted === true || this.#abandoned.has(holderId);
  }

  /** Call this when an attempt has ended and needs no cleanup. */
  forget({ holderId }: Claim): void {
    this.#lastWrites.delete(holderId);
  }

  /** Records that the row has no entry of the attempt, and that no write of it is in flight. */
  markAbsent({ holderId }: Claim): void {
    this.#lastWrites.set(holderId, "nothing");
  }

  /**
   * Stops an attempt. Only a write that may still reach the server needs a tombstone. Storing one for every waiter that
   * times out would bloat the row.
   */
  async abandon({ holderId, ttlMs }: Claim): Promise<Remains> {
    this.#abandoned.add(holderId, ttlMs, this.#clock.monotonicMs());
    const lastWrite = this.#lastWrites.get(holderId);
    this.#lastWrites.delete(holderId);
    if (lastWrite === undefined) return "write";
    if (lastWrite === "nothing") return lastWrite;
    try {
      await lastWrite;
      return "entry";
    } catch (error) {
      return LockError.is(error) && error.outcome === "not-applied" ? "entry" : "write";
    }
  }

  /** Unlike a write, a read that fails leaves nothing to clean up. A refusal must not rest on an outdated row. */
  readFirst(claim: Claim): Promise<Reading> {
    this.markAbsent(claim);
    return this.#batcher.read(claim.name, { needsLatest: true });
  }

  /** Reads the row, or acquires the lock in the same statement if `blocker` is gone. Such a grant is durable. */
  poll(
    { name, holderId }: Claim,
    operation: Acquire,
    blocker: Blocker,
  ): Promise<Reading | Receipt> {
    const poll = this.#batcher.read(name, { orWrite: { operation, durability: blocker } });
    this.#lastWrites.set(holderId, poll);
    return poll;
  }

  /** Writes an acquire, and repeats it until a grant that it shows is durable and usable. */
  async write(request: AcquireRequest, operation: Acquire, isNeeded?: IsNeeded): Promise<Receipt> {
    const { id } = operation;
    const durability = acquireDurability(request, operation, this.#batcher.lastView(request.name));
    let receipt = await this.#send(request, operation, { isNeeded, durability });
    if (receipt.mayBeUndone && receipt.ledger.holders.has(id)) {
      if (this.isOver(request)) throw abortedError(this.#store.name, { outcome: "unknown" });
      // The same acquire renews the unexpected grant, and its flush makes both writes durable.
      receipt = await this.#send(request, operation).catch(throwUnknown);
    }
    const release: Operation = { op: "release", id, us: 0 };
    const isTokenStale = mayHaveNewToken(request, id, receipt) && this.#times.isTokenStale(receipt);
    const needsRepeat =
      isTokenStale || this.#times.needsRepeat(receipt, { id, ttlMs: request.ttlMs });
    // Repeating the acquire alone would keep the token.
    if (isTokenStale) receipt = await this.#send(request, release).catch(throwUnknown);
    if (needsRepeat && !this.isOver(request)) {
      receipt = await this.#send(request, operation).catch(throwUnknown);
    }
    const holderCountMax = this.#store.limits?.holderCountMax;
    if (holderCountMax && [...receipt.ledger.holders.keys()].indexOf(id) >= holderCountMax) {
      receipt = await this.#send(request, release).catch(throwUnknown);
    }
    return receipt;
  }

  #send(
    { name, holderId, isOwned, signal }: AcquireRequest,
    operation: Operation,
    options?: WriteOptions,
  ): Promise<Receipt> {
    // No cleanup follows the request of an owner, so it must not be sent after its call has ended.
    if (isOwned) {
      return this.#batcher.write(
        name,
        operation,
        operation.op === "acquire" ? { ...options, signal } : {},
      );
    }
    const write = this.#batcher.write(name, operation, options);
    this.#lastWrites.set(holderId, write);
    return write;
  }
}

/** An owner can hold the lock from an earlier call. That token is sound, and the lock must not be released. */
function mayHaveNewToken({ isOwned }: Claim, id: string, receipt: Receipt): boolean {
  const holder = receipt.ledger.holders.get(id);
  if (holder === undefined) return false;
  return !isOwned || holder.token > receipt.view.stamp - receipt.operationCount;
}

/** An earlier write of the attempt took effect, so core must clean up even if this one did not. */
export function throwUnknown(error: unknown): never {
  throw restated(error, { outcome: "unknown" });
}
