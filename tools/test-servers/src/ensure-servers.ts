import {
  type FindServerOptions,
  findServer,
  type ServerAvailability,
} from "./harness/find-server.ts";
import { type ServerKindName, serverKinds } from "./server-kinds.ts";

/**
 * Returns the source of each kind of server, or the reason why it is unavailable.
 *
 * With `CI` set, a missing server throws, so that tests are never skipped silently. Otherwise the caller skips the
 * tests that need the server and prints the explanation.
 */
export async function ensureServers(
  kinds: readonly ServerKindName[],
  options: FindServerOptions = {},
): Promise<readonly ServerAvailability[]> {
  const found: ServerAvailability[] = [];
  // Sequential, because concurrent installations would compete for the package manager's lock.
  for (const kind of kinds) found.push(await findServer(serverKinds[kind], options));
  const missing = found.flatMap((one) => (one.available ? [] : [one.explanation]));
  if (missing.length > 0 && isCi()) throw new Error(missing.join("\n"));
  return found;
}

function isCi(): boolean {
  return !["", "0", "false"].includes(process.env["CI"] ?? "");
}
