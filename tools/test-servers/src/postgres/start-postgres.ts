import { createCertificate } from "../harness/certificate.ts";
import { launchServer } from "../harness/launch-server.ts";
import type { PostgresOptions } from "./options.ts";
import { postgresPlan } from "./plan.ts";
import { PostgresServer } from "./server.ts";

/** Starts PostgreSQL on a random loopback port, and resolves when it is ready. */
export async function startPostgres(options: PostgresOptions = {}): Promise<PostgresServer> {
  const certificate = options.tls === true ? await createCertificate() : options.tls || undefined;
  const launched = await launchServer(postgresPlan(options, certificate));
  return new PostgresServer(launched, certificate?.certificatePem);
}
