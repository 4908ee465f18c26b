import { EventEmitter, once } from "node:events";
import { createLocks, LockError, type ManagedLease } from "@holdfast/core";
import { etcd } from "@holdfast/etcd";
import type { Settings } from "./settings.ts";

const TTL_MS = 8_000;

/** One node of a service. Emits `elected`, and `lost` with an error code if it loses its lease. */
export class Node extends EventEmitter {
  readonly #name: string;
  readonly #hosts: string;
  readonly #settings: Settings;
  readonly #shutdown = new AbortController();
  #fencingToken = 0n;

  constructor(name: string, hosts: string, settings: Settings) {
    super();
    this.#name = name;
    this.#hosts = hosts;
    this.#settings = settings;
  }

  /** Takes part in the election until `stop` is called. `lead` rejoins it after each loss. */
  async run(): Promise<void> {
    await using locks = createLocks({ provider: etcd({ hosts: this.#hosts }), ttlMs: TTL_MS });
    const { signal } = this.#shutdown;
    try {
      await locks.lead("leader", (lease) => this.#serveTerm(lease), { signal });
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  /** Writes with the token of this node's latest term, even if that term has ended. */
  write(): void {
    console.log(`node ${this.#name} writes: ${this.#settings.write(this.#fencingToken)}`);
  }

  /** Resigns and leaves the election. */
  stop(): void {
    this.#shutdown.abort();
  }

  /** Must catch the transient errors of any work that it adds, because an error ends `lead`. */
  async #serveTerm({ fencingToken, signal }: ManagedLease<bigint>): Promise<void> {
    this.#fencingToken = fencingToken;
    console.log(`node ${this.#name} leads`);
    this.emit("elected");
    if (!signal.aborted) await once(signal, "abort");
    if (LockError.is(signal.reason)) this.emit("lost", signal.reason.code);
  }
}
