import { Redis as Ioredis6 } from "ioredis";
import { Redis as Ioredis5 } from "ioredis5";
import { Redis as Valkey } from "iovalkey";
import { createClient as createClient6 } from "redis";
import { createClient as createClient4 } from "redis4";
import { createClient as createClient5 } from "redis5";
import type { IoredisClient, NodeRedisClient, RedisClient } from "../src/index.ts";

/** A user-supplied client and the means to close it. */
export interface DriverClient extends AsyncDisposable {
  readonly client: RedisClient;
}

/** How a user of that driver connects to a server. `options` are the driver's own. */
export interface Driver {
  readonly name: string;
  /** True if the client fails to reconnect after some resets; see `behavior.test.ts`. */
  readonly losesItsPlace?: boolean;
  open(place: { host: string; port: number }, options?: object): Promise<DriverClient>;
}

/** The node-redis methods that the application calls. `destroy` exists since version 5. */
interface UserOfNodeRedis extends NodeRedisClient {
  connect(): Promise<unknown>;
  disconnect(): unknown;
  destroy?(): void;
}

/** The `make` functions also check that each driver's client type is accepted without a cast. */
function ioredisDriver(name: string, make: (options: object) => IoredisClient): Driver {
  return {
    name,
    async open({ host, port }, options = {}) {
      const client = make({ host, port, ...options });
      client.on("error", () => {});
      return { client, [Symbol.asyncDispose]: async () => client.disconnect() };
    },
  };
}

function nodeRedisDriver(name: string, make: (options: object) => UserOfNodeRedis): Driver {
  return {
    name,
    async open({ host, port }, options = {}) {
      const client = make({ socket: { host, port, reconnectStrategy: 20 }, ...options });
      client.on("error", () => {});
      client.connect().catch(() => {});
      const dispose = async (): Promise<void> => {
        // Version 5 throws where there is nothing to destroy.
        if (!client.isOpen) return;
        if (client.destroy !== undefined) client.destroy();
        else await client.disconnect();
      };
      return { client, [Symbol.asyncDispose]: dispose };
    },
  };
}

export const ioredis6: Driver = ioredisDriver("ioredis 6", (options) => new Ioredis6(options));
export const nodeRedis6: Driver = nodeRedisDriver("redis 6", (options) => createClient6(options));

export const nodeRedis5: Driver = {
  ...nodeRedisDriver("redis 5", (options) => createClient5(options)),
  losesItsPlace: true,
};

/** Every supported driver and major version. */
export const drivers: readonly Driver[] = [
  ioredis6,
  ioredisDriver("ioredis 5", (options) => new Ioredis5(options)),
  ioredisDriver("iovalkey", (options) => new Valkey(options)),
  nodeRedis6,
  nodeRedis5,
  nodeRedisDriver("redis 4", (options) => createClient4(options)),
];

/** The drivers for slow tests. Older major versions run those tests only in `npm run test:all`. */
export const slowTestDrivers: readonly Driver[] =
  process.env["HOLDFAST_LONG_TESTS"] === "1" ? drivers : [ioredis6, nodeRedis6];
