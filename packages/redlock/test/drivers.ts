import { Redis } from "ioredis";
import { createClient } from "redis";
import type { RedlockClientsOptions } from "../src/index.ts";

/** A user-supplied client and the means to close it. */
interface DriverClient extends AsyncDisposable {
  readonly client: RedlockClientsOptions["clients"][number];
}

export interface Driver {
  readonly name: "ioredis" | "redis";
  open(place: { readonly host: string; readonly port: number }): DriverClient;
}

export const ioredis: Driver = {
  name: "ioredis",
  open({ host, port }) {
    const client = new Redis({ host, port });
    client.on("error", () => {});
    return { client, [Symbol.asyncDispose]: async () => client.disconnect() };
  },
};

/** `createClient` blocks the event loop for 30 ms whenever the address changes, which starves concurrent cases. */
const template = createClient();

export const nodeRedis: Driver = {
  name: "redis",
  open({ host, port }) {
    const client = template.duplicate({ socket: { host, port, reconnectStrategy: 20 } });
    client.on("error", () => {});
    client.connect().catch(() => {});
    return {
      client,
      [Symbol.asyncDispose]: async () => {
        if (client.isOpen) client.destroy();
      },
    };
  },
};
