import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";

/** The current holder of a name, as the service returns it. */
export interface Row {
  readonly holderId: string;
  readonly token: string;
  readonly leftMs: number;
}

interface Entry {
  readonly holderId: string;
  readonly token: bigint;
  endsAtMs: number;
}

interface LeaseRequest {
  readonly name: string;
  readonly holderId: string;
  readonly ttlMs: number;
  /** Only a final renewal may shorten a lease, because any other request can arrive late. */
  readonly isFinal?: boolean;
  readonly inDoubt?: boolean;
}

/** How long requests from an abandoned holder ID are refused, in case one was delayed. */
const TOMBSTONE_MS = 60_000;

/**
 * A stand-in for a third-party lock service: a table of leases behind HTTP, with its own clock.
 * `/take` returns the current holder of a name, `/renew` does so for each lease in a list, and
 * `/release` returns whether it removed the lease.
 */
export class LeaseService {
  readonly #server: Server;
  readonly #rows = new Map<string, Entry>();
  readonly #tombstones = new Map<string, number>();
  #lastToken = 0n;

  constructor() {
    this.#server = createServer((request, response) => {
      this.#answer(request).then(
        (answer) => response.end(JSON.stringify(answer)),
        () => response.writeHead(400).end(),
      );
    });
  }

  async listen(): Promise<{ readonly host: string; readonly port: number }> {
    await new Promise<void>((resolve) => this.#server.listen(0, "127.0.0.1", resolve));
    const { address, port } = this.#server.address() as AddressInfo;
    return { host: address, port };
  }

  async close(): Promise<void> {
    await new Promise((resolve) => {
      this.#server.close(resolve);
      this.#server.closeAllConnections();
    });
  }

  /** The names that are held now. */
  names(): readonly string[] {
    return [...this.#rows.keys()].filter((name) => this.#present(name) !== undefined);
  }

  /** Deletes a row, as an operator could. */
  remove(name: string): void {
    this.#rows.delete(name);
  }

  /** Loses all state, as a restart does. */
  forget(): void {
    this.#rows.clear();
    this.#tombstones.clear();
    this.#lastToken = 0n;
  }

  async #answer(request: IncomingMessage): Promise<unknown> {
    const body: unknown = JSON.parse(Buffer.concat(await request.toArray()).toString());
    if (request.url === "/take") return this.#take(body as LeaseRequest);
    if (request.url === "/renew") return (body as LeaseRequest[]).map((each) => this.#renew(each));
    return { released: this.#release(body as LeaseRequest) };
  }

  #take({ name, holderId, ttlMs }: LeaseRequest): Row | undefined {
    const present = this.#present(name);
    if (present === undefined) {
      if (this.#hasTombstone(holderId)) return { holderId: "", token: "0", leftMs: 0 };
      // Following the clock keeps tokens increasing after a restart, unless the clock is set back.
      const nowMicros = BigInt(Math.floor((performance.timeOrigin + performance.now()) * 1_000));
      this.#lastToken = nowMicros > this.#lastToken ? nowMicros : this.#lastToken + 1n;
      const endsAtMs = performance.now() + ttlMs;
      this.#rows.set(name, { holderId, token: this.#lastToken, endsAtMs });
    } else if (present.holderId === holderId) {
      present.endsAtMs = Math.max(present.endsAtMs, performance.now() + ttlMs);
    }
    return this.#row(name);
  }

  #renew({ name, holderId, ttlMs, isFinal }: LeaseRequest): Row | undefined {
    const present = this.#present(name);
    if (present?.holderId === holderId) {
      present.endsAtMs = Math.max(isFinal ? 0 : present.endsAtMs, performance.now() + ttlMs);
    }
    return this.#row(name);
  }

  #release({ name, holderId, inDoubt }: LeaseRequest): boolean {
    if (inDoubt === true) this.#tombstones.set(holderId, performance.now() + TOMBSTONE_MS);
    return this.#present(name)?.holderId === holderId && this.#rows.delete(name);
  }

  #present(name: string): Entry | undefined {
    const entry = this.#rows.get(name);
    return entry !== undefined && entry.endsAtMs > performance.now() ? entry : undefined;
  }

  #row(name: string): Row | undefined {
    const entry = this.#present(name);
    if (entry === undefined) return undefined;
    const { holderId, token, endsAtMs } = entry;
    return { holderId, token: token.toString(), leftMs: endsAtMs - performance.now() };
  }

  #hasTombstone(holderId: string): boolean {
    const nowMs = performance.now();
    for (const [id, untilMs] of this.#tombstones) if (untilMs <= nowMs) this.#tombstones.delete(id);
    return this.#tombstones.has(holderId);
  }
}
