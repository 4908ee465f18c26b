import type { Clock } from "@holdfast/core";
import type {
  AcquireRequest,
  Grant,
  Refusal,
  ReleaseOutcome,
  ReleaseRequest,
} from "@holdfast/core/provider";
import type { BatchHeader } from "../protocol/batch-script.ts";
import { type Keyspace, queueKey, tombstoneKey, waitersKey } from "../protocol/keyspace.ts";
import { acquireReply } from "../protocol/reply.ts";
import type { Script } from "../protocol/scripts.ts";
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

/** Builds the command of a call that is sent alone. A batch has the same operands, except the fence counter. */
function commandOf(
  call: AcquireCall | ReleaseCall,
  keyspace: Keyspace,
  keyCount: string,
): string[] {
  const fence = keyspace.fence(call.lock);
  const command = ["evalsha", call.script.sha, keyCount, fence];
  call.addKeys(command);
  if (!keyspace.isFenceFirst) command.splice(3, 2, call.lock, fence);
  call.addArgs(command);
  return command;
}

/** A single attempt to acquire an exclusive lock. `proposal` is undefined if fencing is disabled. */
export class AcquireCall implements LockCall<Grant | Refusal> {
  readonly script: Script;
  readonly batch: BatchHeader;
  readonly letter: "a" | "u";
  readonly lockName: string;
  readonly signal: AbortSignal | undefined;
  readonly lock: string;
  readonly #parts: AcquireParts;
  readonly #request: AcquireRequest;
  readonly #proposal: Proposal | undefined;

  constructor(parts: AcquireParts, request: AcquireRequest, proposal: Proposal | undefined) {
    const { keyspace } = parts;
    // An owner's grant always has a token, because nothing else distinguishes it from the owner's next grant.
    this.letter = proposal !== undefined || request.isOwned ? "a" : "u";
    this.script = keyspace.single[this.letter];
    this.batch = keyspace.batch;
    this.lockName = request.name;
    this.signal = request.signal;
    this.lock = keyspace.lock(request.name);
    this.#parts = parts;
    this.#request = request;
    this.#proposal = proposal;
  }

  get command(): string[] {
    return commandOf(this, this.#parts.keyspace, "5");
  }

  addKeys(operands: string[]): void {
    const stem = this.#parts.keyspace.stem(this.lock);
    const tombstone = tombstoneKey(stem, this.#request.holderId);
    operands.push(this.lock, tombstone, queueKey(stem), waitersKey(stem));
  }

  addArgs(operands: string[]): void {
    const request = this.#request;
    const tail = valueTail(request, this.#parts.clock);
    operands.push(`${request.holderId}:`, String(request.ttlMs), tail);
    if (this.letter === "a") operands.push(this.#proposal?.text ?? "");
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
  readonly batch: BatchHeader;
  readonly letter = "r";
  readonly lockName: string;
  readonly lock: string;
  readonly #keyspace: Keyspace;
  readonly #request: ReleaseRequest;

  constructor(keyspace: Keyspace, request: ReleaseRequest) {
    this.script = keyspace.single.r;
    this.batch = keyspace.batch;
    this.lockName = request.name;
    this.lock = keyspace.lock(request.name);
    this.#keyspace = keyspace;
    this.#request = request;
  }

  get command(): string[] {
    return commandOf(this, this.#keyspace, "4");
  }

  addKeys(operands: string[]): void {
    const stem = this.#keyspace.stem(this.lock);
    operands.push(this.lock, queueKey(stem), waitersKey(stem));
  }

  addArgs(operands: string[]): void {
    operands.push(`${this.#request.holderId}:`);
  }

  decode(response: CommandResponse): ReleaseOutcome {
    return releaseReply(response);
  }
}
