import { onClientEnd } from "../driver/client-end.ts";
import { ownIoredis } from "../driver/own-client.ts";
import type { IoredisClient } from "../driver/redis-client.ts";
import { databaseOf } from "../driver/selected-database.ts";
import { ONE_CONNECTION } from "../driver/supplied-client.ts";
import {
  type Address,
  type AddressMap,
  type Connector,
  mapAddress,
  type SentinelAccess,
} from "./sentinel-access.ts";

/** An ioredis client that was created with the `sentinels` option. */
interface IoredisSentinel extends Omit<IoredisClient, "duplicate"> {
  readonly options: {
    readonly name: string;
    readonly sentinels: readonly Partial<Address>[];
    readonly username?: string;
    readonly password?: string;
    readonly sentinelUsername?: string;
    readonly sentinelPassword?: string;
    readonly sentinelTLS?: object;
    readonly enableTLSForSentinelMode?: boolean;
    readonly tls?: object;
    readonly natMap?: AddressMap;
    readonly Connector?: unknown;
  };
  readonly manuallyClosing?: boolean;
  readonly connector?: {
    readonly sentinelIterator?: { readonly sentinels?: readonly Partial<Address>[] };
  };
  duplicate(options?: object): IoredisClient;
}

/** Makes a duplicate connect directly to one server. */
const DIRECT = { ...ONE_CONNECTION, sentinels: null, path: undefined };

export function isIoredisSentinel(client: unknown): client is IoredisSentinel {
  const { options, duplicate } = (client ?? {}) as Partial<IoredisSentinel>;
  // ioredis ignores `sentinels` if it has a custom connector.
  return (
    typeof duplicate === "function" &&
    Array.isArray(options?.sentinels) &&
    !options.Connector &&
    "status" in (client as object)
  );
}

/**
 * Uses the client's settings but not its connection: ioredis trusts the first sentinel that replies, and by default stays
 * connected to the old master after a manual failover.
 */
export function ioredisSentinel(client: IoredisSentinel): SentinelAccess {
  return {
    masterName: client.options.name,
    sentinels: client.options.sentinels.map(withDefaults),
    // Connections created with `duplicate()` already apply the client's key prefix.
    keyPrefix: "",
    discovered: () => (client.connector?.sentinelIterator?.sentinels ?? []).map(withDefaults),
    connector: async () => connectorOf(client),
    // A client that is disconnected between two connection attempts never reaches "end".
    isEnded: () =>
      client.status === "end" ||
      (client.status === "reconnecting" && client.manuallyClosing === true),
    onReset: (reset) => onClientEnd(client, ["end", "select"], reset),
  };
}

/** Reads the options for each connection, so that rotated credentials take effect. */
function connectorOf(client: IoredisSentinel): Connector {
  return {
    openSentinel(address) {
      const {
        sentinelUsername: username,
        sentinelPassword: password,
        sentinelTLS: tls,
      } = client.options;
      const settings = { username, password, tls, db: 0, keyPrefix: "", enableReadyCheck: false };
      return ownIoredis(client.duplicate({ ...DIRECT, ...address, ...settings }));
    },
    openMaster(address) {
      const { options } = client;
      const tls = options.enableTLSForSentinelMode ? options.tls : undefined;
      const master = client.duplicate({
        ...DIRECT,
        ...mapAddress(address, options.natMap),
        tls,
        db: databaseOf(client),
      });
      // The Pub/Sub connection copies these options later, possibly after a rotation.
      for (const key of ["username", "password"] as const) {
        Object.defineProperty((master as { options?: object }).options, key, {
          get: () => client.options[key],
        });
      }
      return ownIoredis(master);
    },
  };
}

function withDefaults(address: Partial<Address>): Address {
  return { ...address, host: address.host || "localhost", port: address.port || 26_379 };
}
