import { setTimeout as sleep } from "node:timers/promises";
import { RespClient } from "@holdfast/test-servers";

const KEY = "acknowledged";
const TIMEOUT_MS = 600;
const PAUSE_MS = 2;

/** Increments a counter through a server's proxy, and detects when acknowledged increments are lost. */
export class AcknowledgedCount {
  readonly #at: { readonly host: string; readonly port: number };
  readonly #counting: Promise<void>;
  #last = 0;
  #lossCount = 0;
  #isStopped = false;

  constructor({ host, port }: { readonly host: string; readonly port: number }) {
    this.#at = { host, port };
    this.#counting = this.#count();
  }

  /** The last acknowledged value. */
  get last(): number {
    return this.#last;
  }

  /** Stops counting, and resolves with the number of times the counter went backwards. */
  async stop(): Promise<number> {
    this.#isStopped = true;
    await this.#counting;
    return this.#lossCount;
  }

  async #count(): Promise<void> {
    while (!this.#isStopped) {
      // Errors are expected while the server is down.
      await this.#increment().catch(() => {});
      await sleep(PAUSE_MS);
    }
  }

  async #increment(): Promise<void> {
    await using client = await RespClient.connect({ ...this.#at, timeoutMs: TIMEOUT_MS });
    while (!this.#isStopped) {
      const count = Number(await client.command("INCR", KEY));
      if (count <= this.#last) this.#lossCount += 1;
      this.#last = count;
      await sleep(PAUSE_MS);
    }
  }
}
