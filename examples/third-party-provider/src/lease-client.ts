import { Agent, type IncomingMessage, request } from "node:http";
import type { Row } from "./lease-service.ts";

/** The parameters of `/take` and `/renew`. */
interface Claim {
  readonly name: string;
  readonly holderId: string;
  readonly ttlMs: number;
  readonly isFinal?: boolean;
}

/** Unlimited connections would overflow the service's listen backlog. */
const CONNECTIONS_MAX = 64;
const TIMEOUT_MS = 3_000;

/** A stand-in for the service's driver. It does not depend on Holdfast. */
export class LeaseClient {
  readonly #url: string;
  readonly #agent = new Agent({ keepAlive: true });
  /** The agent's own queue (`maxSockets`) would open connections for aborted requests, and after `close()`. */
  readonly #queue: (() => void)[] = [];
  #activeCount = 0;
  #isClosed = false;

  constructor(url: string) {
    this.#url = url;
  }

  async take(claim: Claim, signal?: AbortSignal): Promise<Row> {
    return (await this.#post("/take", claim, signal)) as Row;
  }

  async renew(claims: readonly Claim[]): Promise<readonly (Row | null)[]> {
    return (await this.#post("/renew", claims)) as readonly (Row | null)[];
  }

  async release(holding: { readonly inDoubt: boolean } & Claim): Promise<boolean> {
    return ((await this.#post("/release", holding)) as { released: boolean }).released;
  }

  close(): void {
    this.#isClosed = true;
    this.#agent.destroy();
  }

  async #post(path: string, body: unknown, signal?: AbortSignal): Promise<unknown> {
    if (this.#activeCount < CONNECTIONS_MAX) this.#activeCount += 1;
    else await new Promise<void>((resolve) => this.#queue.push(resolve));
    try {
      return await this.#send(path, body, signal);
    } finally {
      const next = this.#queue.shift();
      if (next === undefined) this.#activeCount -= 1;
      else next();
    }
  }

  async #send(path: string, body: unknown, signal?: AbortSignal): Promise<unknown> {
    if (this.#isClosed) throw new Error("the client was closed");
    signal?.throwIfAborted();
    // The timeout starts here. Otherwise a backlog would time out together and replace every connection.
    const limit = AbortSignal.timeout(TIMEOUT_MS);
    const ends = signal === undefined ? limit : AbortSignal.any([signal, limit]);
    const options = { method: "POST", agent: this.#agent, signal: ends };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(new URL(path, this.#url), options, resolve)
        .on("error", reject)
        .end(JSON.stringify(body));
    });
    const parts = await response.toArray();
    return JSON.parse(Buffer.concat(parts).toString());
  }
}
