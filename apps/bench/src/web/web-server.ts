import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createAdaptorServer } from "@hono/node-server";
import { describeUserBackends } from "../workload/user-backends.ts";
import { Guard } from "./guard.ts";
import { ResultStore } from "./result-store.ts";
import { RunManager } from "./run-manager.ts";
import { scenarioUrlsOf } from "./selection.ts";
import { webApp } from "./web-app.ts";
import type { WebRequest } from "./web-flags.ts";

const TOKEN_BYTES = 24;

interface WebServer extends AsyncDisposable {
  /** The URL of the page, including the access token. */
  readonly url: string;
  /** Whether the server reuses the port of a server that was killed. */
  readonly isResumed: boolean;
}

/** Starts the server. Rejects with a `UsageError` for an invalid backend, and with the system error if the port, address or folder is unusable. */
export async function startServer(request: WebRequest): Promise<WebServer> {
  const { port, host, folder, sources, sourceFlags } = request;
  const backends = await describeUserBackends(sources);
  const store = new ResultStore(folder);
  const sessionFile = join(folder, "session.json");
  const left = sessionIn(sessionFile);
  const token = request.token ?? left.token ?? randomBytes(TOKEN_BYTES).toString("base64url");
  const manager = new RunManager(store, { backends, flags: sourceFlags });
  const scenarioUrls = scenarioUrlsOf(sourceFlags);
  const app = webApp({ guard: new Guard(token, host), manager, store, backends, scenarioUrls });
  const server = createAdaptorServer({ fetch: app.fetch }) as Server;
  const preferredPort = port ?? left.port ?? 0;
  await listen(server, preferredPort, host).catch((error: unknown) => {
    if (port !== undefined || preferredPort === 0) throw error;
    return listen(server, 0, host);
  });
  const address = server.address() as AddressInfo;
  // Recreate the file, because the mode applies only on creation and the file contains the token.
  rmSync(sessionFile, { force: true });
  writeFileSync(sessionFile, JSON.stringify({ port: address.port, token }), { mode: 0o600 });
  const shown = address.family === "IPv6" ? `[${address.address}]` : address.address;
  return {
    url: `http://${shown}:${address.port}/?token=${token}`,
    isResumed: left.port === address.port,
    /** Stops the current run, saving its partial results, and then closes all connections. */
    async [Symbol.asyncDispose]() {
      await manager.stop();
      rmSync(sessionFile, { force: true });
      const closed = once(server, "close");
      server.close();
      server.closeAllConnections();
      await closed;
    },
  };
}

/**
 * Reads the port and token of a killed server, so that its open pages can reconnect. A server that shuts down cleanly
 * removes the file.
 */
function sessionIn(file: string): { readonly port?: number; readonly token?: string } {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return {};
  }
}

async function listen(server: Server, port: number, host: string): Promise<void> {
  await once(server.listen(port, host), "listening");
}
