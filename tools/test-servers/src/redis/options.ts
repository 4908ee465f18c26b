import type { Certificate } from "../harness/certificate.ts";
import type { ServerClock } from "../harness/server-clock.ts";
import type { RedisServer } from "./server.ts";

/** An ACL user. `rules` uses the syntax of ACL SETUSER, without the password. */
export interface RedisUser {
  readonly name: string;
  readonly password: string;
  /** For example `~holdfast:* +@all`. Default: all permissions. */
  readonly rules?: string;
}

export interface RedisOptions {
  /** `none` disables persistence. The other values enable AOF with that fsync policy. Default: `none`. */
  readonly persistence?: "none" | "always" | "everysec";
  /** Starts as a replica of this server, which must come from the same source. Waits until the link is up. */
  readonly replicaOf?: RedisServer;
  /** Password of the user `default`. */
  readonly password?: string;
  readonly users?: readonly RedisUser[];
  /** Accepts only TLS, with this certificate or a new one for localhost and 127.0.0.1. */
  readonly tls?: boolean | Certificate;
  /** Listens on a Unix socket as well. Implies `isLocalOnly`. */
  readonly unixSocket?: boolean;
  /** The number of databases. Default: 16. */
  readonly databases?: number;
  /** In Redis syntax, for example `2mb`. */
  readonly maxmemory?: string;
  /** For example `allkeys-lru`. */
  readonly maxmemoryPolicy?: string;
  /** An adjustable wall clock, which also controls key expiry. Local servers only. */
  readonly clock?: ServerClock | undefined;
  /** Never uses a container. Default: false. */
  readonly isLocalOnly?: boolean;
  /** Additional command-line arguments, for example `["--timeout", "1"]`. */
  readonly args?: readonly string[];
}
