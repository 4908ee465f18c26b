import { createCertificate } from "./certificate.ts";
import { launchServer } from "./launch-server.ts";
import type { PostgresOptions } from "./postgres-options.ts";
import { postgresPlan } from "./postgres-plan.ts";
import { PostgresServer } from "./postgres-server.ts";

/** Starts PostgreSQL on a random loopback port, and resolves when it is ready. */
export async function startPostgres(options: PostgresOptions = {}): Promise<PostgresServer> {
  const certificate = options.tls === true ? await createCertificate() : options.tls || undefined;
  const launched = await launchServer(postgresPlan(options, certificate));
  return new PostgresServer(launched, certificate?.certificatePem);
}
