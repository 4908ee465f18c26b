import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

/** The store's two counters: one without fencing and one with it. */
export interface StoreValues {
  readonly plain: number;
  readonly fenced: number;
}

interface Store extends AsyncDisposable {
  readonly url: string;
  /** Resolves on the first GET. The POST requests that writers use to warm up do not count. */
  readonly read: Promise<unknown>;
  /** Each accepted write increments a counter, so any shortfall is the number of lost updates. */
  losses(): Readonly<Record<"lostWrites" | "lostWritesFenced", number>>;
}

/**
 * Starts the resource that the lock protects: an HTTP server with two counters. The plain counter accepts every write.
 * The fenced counter rejects a write whose token is missing or lower than the highest seen.
 */
export async function openStore(): Promise<Store> {
  const values = { plain: 0, fenced: 0 };
  const taken = { plain: 0, fenced: 0 };
  let tokenMax = 0n;
  // Idle connections never time out, so that a paused writer can still use its connection.
  const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    if (request.method === "GET") server.emit("read");
    if (request.method === "PUT") {
      const { plain, fenced, token = "-1" } = JSON.parse(await text(request));
      const isFresh = BigInt(token) >= tokenMax;
      if (isFresh) tokenMax = BigInt(token);
      Object.assign(values, { plain }, isFresh && { fenced });
      taken.plain += 1;
      taken.fenced += Number(isFresh);
    }
    response.end(JSON.stringify(values));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    read: once(server, "read"),
    losses: () => ({
      lostWrites: taken.plain - values.plain,
      lostWritesFenced: taken.fenced - values.fenced,
    }),
    async [Symbol.asyncDispose](): Promise<void> {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
