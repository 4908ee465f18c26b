import type { LockCall } from "../locks/lock-call.ts";
import type { CommandResponse } from "../locks/sent-command.ts";
import type { BatchHeader } from "../protocol/batch-script.ts";
import { evalsha, type Script } from "../protocol/scripts.ts";

interface ShareCallParts<Result>
  extends Pick<LockCall<Result>, "batch" | "letter" | "lockName" | "signal" | "decode"> {
  readonly script: Script;
  /** All keys of the script. The second key is the fence counter. */
  readonly keys: readonly string[];
  readonly args: readonly string[];
}

/** One acquire or release of a shared lock, sent alone or as part of a batch. */
export class ShareCall<Result> implements LockCall<Result> {
  readonly script: Script;
  readonly batch: BatchHeader;
  readonly letter: string;
  readonly lockName: string | undefined;
  readonly signal: AbortSignal | undefined;
  readonly decode: (response: CommandResponse) => Result;
  readonly #keys: readonly string[];
  readonly #args: readonly string[];

  constructor(parts: ShareCallParts<Result>) {
    this.script = parts.script;
    this.batch = parts.batch;
    this.letter = parts.letter;
    this.lockName = parts.lockName;
    this.signal = parts.signal;
    this.decode = parts.decode;
    this.#keys = parts.keys;
    this.#args = parts.args;
  }

  get command(): string[] {
    return evalsha(this.script, String(this.#keys.length), ...this.#keys, ...this.#args);
  }

  addKeys(operands: string[]): void {
    const [lock = "", , ...others] = this.#keys;
    operands.push(lock, ...others);
  }

  addArgs(operands: string[]): void {
    operands.push(...this.#args);
  }
}
