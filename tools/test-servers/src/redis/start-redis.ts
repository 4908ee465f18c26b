import { join } from "node:path";
import { createCertificate } from "../harness/certificate.ts";
import { launchServer } from "../harness/launch-server.ts";
import type { RedisOptions } from "./options.ts";
import { REDIS_SOCKET_NAME, redisPlan } from "./plan.ts";
import { RedisServer } from "./server.ts";

/** Starts Redis on a random loopback port, and resolves when it is ready. */
export async function startRedis(options: RedisOptions = {}): Promise<RedisServer> {
  const certificate = options.tls === true ? await createCertificate() : options.tls || undefined;
  const launched = await launchServer(redisPlan(options, certificate));
  return new RedisServer({
    launched,
    password: options.password,
    ca: certificate?.certificatePem,
    socketPath: options.unixSocket ? join(String(launched.dataDir), REDIS_SOCKET_NAME) : undefined,
  });
}
