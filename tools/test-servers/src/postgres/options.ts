import type { Certificate } from "../harness/certificate.ts";
import type { LaunchedServer } from "../harness/launched-server.ts";
import type { ServerClock } from "../harness/server-clock.ts";

export interface PostgresOptions {
  /**
   * `postgresql.conf` settings, for example `{ max_connections: "10" }`. By default `fsync` is off, so commits survive
   * a killed server but not a power failure.
   */
  readonly settings?: Readonly<Record<string, string>>;
  /** Enables TLS with this certificate or a new one, which is available as `server.ca`. */
  readonly tls?: boolean | Certificate;
  /** Starts as a read-only standby of this server, until `promote()` is called. */
  readonly standbyOf?: Pick<LaunchedServer, "peerAddress">;
  /** The wall clock that the server sees. Implies `isLocalOnly`. */
  readonly clock?: ServerClock | undefined;
  /** Runs a local program even if Docker is selected. Default: false. */
  readonly isLocalOnly?: boolean;
}
