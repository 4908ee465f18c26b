import { launchServer } from "../harness/launch-server.ts";
import { PostgresServer } from "../postgres/server.ts";
import type { PgBouncerOptions } from "./options.ts";
import { pgBouncerPlan } from "./plan.ts";

/** Starts PgBouncer in front of a PostgreSQL server. */
export async function startPgBouncer(options: PgBouncerOptions): Promise<PostgresServer> {
  return new PostgresServer(await launchServer(pgBouncerPlan(options)));
}
