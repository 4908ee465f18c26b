import type { Clock } from "@holdfast/core";
import type {
  AcquireRequest,
  Grant,
  Refusal,
  ReleaseOutcome,
  ReleaseRequest,
} from "@holdfast/core/provider";
import type { BatchHeader } from "../protocol/batch-script.ts";
import { type Keyspace, type NameKeys, tombstoneKey } from "../protocol/keyspace.ts";
import { acquireReply } from "../protocol/reply.ts";
import { ACQUIRE_UNFENCED, evalsha, type Script } from "../protocol/scripts.ts";
import { doubtfulRefusal, RedisGrant, refusalOf, tombstoned, valueTail } from "./grant.ts";
import { releaseReply } from "./release-reply.ts";
import type { Call, CommandResponse } from "./sent-command.ts";
import { type Proposal, type TokenProposals, tokenOf } from "./token-proposals.ts";

/**
 * One acquire or release, sent alone or as part of a batch.
 *
 * Calls are class instances, and build their operands only when sent. Under load V8 pretenures array and object
 * literals into the old generation, so whatever they reference survives until the next major GC. That cost half of
 * a busy client's time.
 */
export interface LockCall<Result> extends Call<Result> {
  readonly batch: BatchHeader;
  /** Identifies the script within a batch. */
  readonly letter: string;
  /** Appends the script's keys in order, except the batch's common key. */
  addKeys(operands: string[]): void;
  /** Appends the script's arguments in order, except the batch's common arguments. */
  addArgs(operands: string[]): void;
}

/** State shared by all acquires of one provider. */
export interface AcquireParts {
  readonly clock: Clock;
  readonly keyspace: Keyspace;
  readonly proposals: TokenProposals;
}

/** A single attempt to acquire an exclusive lock. `proposal` is undefined if fencing is disabled. */
export class AcquireCall implements LockCall<Grant | Refusal> {
  readonly #parts: AcquireParts;
  readonly #request: AcquireRequest;
  readonly #proposal: Proposal | undefined;
  readonly #keys: NameKeys;

  constructor(parts: AcquireParts, request: AcquireRequest, proposal: Proposal | undefined) {
    this.#parts = parts;
    this.#request = request;
    this.#keys = parts.keyspace.keysOf(request.name);
    this.#proposal = proposal;
  }

  /** An owner's grant always has a token, because nothing else distinguishes it from the owner's next grant. */
  get #hasToken(): boolean {
    return this.#proposal !== undefined || this.#request.isOwned === true;
  }

  get script(): Script {
    return this.#hasToken ? this.#parts.keyspace.scripts.acquire : ACQUIRE_UNFENCED;
  }

  get batch(): BatchHeader {
    return this.#parts.keyspace.batch;
  }

  get letter(): string {
    return this.#hasToken ? "a" : "u";
  }

  get lockName(): string {
    return this.#request.name;
  }

  get signal(): AbortSignal | undefined {
    return this.#request.signal;
  }

  get command(): string[] {
    const [lock, fence, queue, waiters] = this.#keys;
    const tombstone = tombstoneKey(this.#parts.keyspace.stem(lock), this.#request.holderId);
    const command = evalsha(this.script, "5", lock, fence, tombstone, queue, waiters);
    this.addArgs(command);
    return command;
  }

  addKeys(operands: string[]): void {
    const [lock, , queue, waiters] = this.#keys;
    operands.push(
      lock,
      tombstoneKey(this.#parts.keyspace.stem(lock), this.#request.holderId),
      queue,
      waiters,
    );
  }

  addArgs(operands: string[]): void {
    const request = this.#request;
    const tail = valueTail(request, this.#parts.clock);
    operands.push(`${request.holderId}:`, String(request.ttlMs), tail);
    if (this.#hasToken) operands.push(this.#proposal?.text ?? "");
  }

  decode(response: CommandResponse): Grant | Refusal {
    const { name } = this.#request;
    const { clock, proposals } = this.#parts;
    const proposal = this.#proposal;
    const reply = acquireReply(response.reply);
    if (reply.kind === "granted") {
      const { token = tokenOf(proposal), serverTimeMs } = reply;
      if (serverTimeMs !== undefined)
        proposals.recordTime(response, serverTimeMs, clock.monotonicMs());
      else if (proposal && !proposals.isSound(proposal, response)) throw doubtfulRefusal(name);
      // The queue always issues a token, so discard it if fencing is disabled.
      return new RedisGrant(this.#request, response, proposal && token);
    }
    if (reply.kind !== "held") throw tombstoned(name);
    if (!response.isEpochKept) throw doubtfulRefusal(name);
    return refusalOf(reply.remainingMs);
  }
}

/** Releases a lock whose acquisition was confirmed. */
export class ReleaseCall implements LockCall<ReleaseOutcome> {
  readonly script: Script;
  readonly #keys: NameKeys;
  readonly batch: BatchHeader;
  readonly letter = "r";
  readonly #request: ReleaseRequest;

  constructor(keyspace: Keyspace, request: ReleaseRequest) {
    this.script = keyspace.scripts.release;
    this.batch = keyspace.batch;
    this.#request = request;
    this.#keys = keyspace.keysOf(request.name);
  }

  get lockName(): string {
    return this.#request.name;
  }

  get command(): string[] {
    return evalsha(this.script, "4", ...this.#keys, `${this.#request.holderId}:`);
  }

  addKeys(operands: string[]): void {
    const [lock, , queue, waiters] = this.#keys;
    operands.push(lock, queue, waiters);
  }

  addArgs(operands: string[]): void {
    operands.push(`${this.#request.holderId}:`);
  }

  decode(response: CommandResponse): ReleaseOutcome {
    return releaseReply(response);
  }
}
