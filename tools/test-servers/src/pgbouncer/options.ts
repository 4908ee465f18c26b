import type { LaunchedServer } from "../harness/launched-server.ts";

export interface PgBouncerOptions {
  /** The PostgreSQL server to connect to. */
  readonly server: Pick<LaunchedServer, "peerAddress" | "source">;
  /** PgBouncer's `pool_mode`. */
  readonly poolMode: "session" | "transaction";
}
