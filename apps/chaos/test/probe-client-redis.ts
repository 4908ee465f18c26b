import { RespClient } from "@holdfast/test-servers";
import type { ProbeClient } from "./probe-client.ts";

const TIMEOUT_MS = 600;
const SCRIPT = `
redis.call('SET', 'probe', 'probed', 'PX', 60000)
redis.call('PUBLISH', 'probe', 'probed')
return redis.call('TIME')`;

/** Runs a script with EVALSHA, and reuses the connection until a request fails. */
export class RedisProbeClient implements ProbeClient {
  readonly #at: { readonly host: string; readonly port: number };
  #client: RespClient | undefined;
  #hash: string | undefined;

  constructor(at: { readonly host: string; readonly port: number }) {
    this.#at = at;
  }

  async send(): Promise<number> {
    const timeoutMs = TIMEOUT_MS;
    this.#client ??= await RespClient.connect({ ...this.#at, timeoutMs });
    try {
      this.#hash ??= String(await this.#client.command("SCRIPT", "LOAD", SCRIPT));
      const time = await this.#client.command("EVALSHA", this.#hash, 0);
      const [seconds, microseconds] = (time as readonly unknown[]).map(Number);
      return (seconds ?? 0) * 1_000 + (microseconds ?? 0) / 1_000;
    } catch (error) {
      await this.close();
      this.#hash = undefined;
      throw error;
    }
  }

  close(): Promise<void> {
    this.#client?.close();
    this.#client = undefined;
    return Promise.resolve();
  }
}
