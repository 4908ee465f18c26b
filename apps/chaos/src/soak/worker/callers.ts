import { getEventListeners, setMaxListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Locks } from "@holdfast/core";
import { type Caller, operationAt } from "./operations.ts";
import type { Tally } from "./tally.ts";

const CALLERS_PER_HOT_NAME = 8;
/** A short TTL causes frequent renewals. It is raised to the backend's minimum, which is 2 s on etcd. */
const RENEWED_TTL_MS = 500;
const HOLD_MS = 1_500;
/** The offset between adjacent callers in the sequence of operations. */
const STRIDE = 37;

/** Runs many concurrent callers on a few clients in one process, like a service under load. */
export class Callers {
  readonly #tally: Tally;
  readonly #clients: readonly Locks[];
  readonly #callerCount: number;
  readonly #stop: AbortSignal;
  /** Shared by all acquires and never aborted. */
  readonly #longLived = new AbortController();
  readonly #positions: number[];
  readonly #hotNameCount: number;
  #nameCount = 0;

  constructor(
    clients: readonly Locks[],
    options: { readonly tally: Tally; readonly callerCount: number; readonly stop: AbortSignal },
  ) {
    this.#clients = clients;
    this.#tally = options.tally;
    this.#callerCount = options.callerCount;
    this.#stop = options.stop;
    this.#positions = Array.from({ length: this.#callerCount }, (_, index) => index * STRIDE);
    this.#hotNameCount = Math.ceil(this.#callerCount / CALLERS_PER_HOT_NAME);
    setMaxListeners(0, this.#longLived.signal);
  }

  /** The number of abort listeners on the shared signal. */
  get listenerCount(): number {
    return getEventListeners(this.#longLived.signal, "abort").length;
  }

  /** Runs until the total reaches `cycles` or `stop` aborts. All callers are idle when it resolves. */
  async runUntil(cycles: number): Promise<void> {
    await Promise.all(this.#positions.map((_, index) => this.#runOne(index, cycles)));
  }

  /** Repeatedly holds a lock long enough for it to be renewed, until `signal` aborts. */
  async holdAndRenew(signal: AbortSignal): Promise<void> {
    const [locks] = this.#clients;
    while (locks !== undefined && !signal.aborted) {
      await this.#counted(async () => {
        const ttlMs = Math.max(RENEWED_TTL_MS, locks.capabilities.ttlMsMin);
        await using _lease = await locks.acquire(this.#freshName(), { ttlMs });
        await sleep(HOLD_MS, undefined, { signal }).catch(() => {});
        this.#tally.cycles += 1;
      });
    }
  }

  async #runOne(index: number, cycles: number): Promise<void> {
    const caller = this.#caller(index);
    while (this.#tally.cycles < cycles && !this.#stop.aborted) {
      const operation = operationAt((this.#positions[index] ?? 0) + index);
      this.#positions[index] = (this.#positions[index] ?? 0) + 1;
      await this.#counted(() => operation(caller));
    }
  }

  #caller(index: number): Caller {
    return {
      locks: this.#clients[index % this.#clients.length] as Locks,
      tally: this.#tally,
      signal: this.#longLived.signal,
      freshName: () => this.#freshName(),
      hotName: () => `hot/${this.#nameCount++ % this.#hotNameCount}`,
    };
  }

  #freshName(): string {
    return `fresh/${this.#nameCount++}`;
  }

  async #counted(operation: () => Promise<void>): Promise<void> {
    try {
      await operation();
    } catch (error) {
      this.#tally.countFault(error);
    }
  }
}
