import { once } from "node:events";
import { connect } from "node:net";
import { createServer } from "node:tls";
import type { ServerAddress } from "@holdfast/test-servers";
import { IDENTITY } from "./certificates.ts";

export interface TlsProxy extends AsyncDisposable {
  readonly address: ServerAddress;
}

/** Adds TLS to a server that has none. */
export async function startTlsProxy(target: ServerAddress): Promise<TlsProxy> {
  const server = createServer(IDENTITY, (client) => {
    const upstream = connect(target).on("error", () => client.destroy());
    client.on("error", () => upstream.destroy());
    client.pipe(upstream).pipe(client);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    address: { host: "127.0.0.1", port: Object(server.address()).port },
    [Symbol.asyncDispose]: async () => void server.close(),
  };
}
