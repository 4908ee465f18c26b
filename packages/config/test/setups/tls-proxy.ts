import { once } from "node:events";
import { connect } from "node:net";
import { connect as connectTls, createServer } from "node:tls";
import type { ServerAddress } from "@holdfast/test-servers";
import { IDENTITY } from "./certificates.ts";

export interface TlsProxy extends AsyncDisposable {
  readonly address: ServerAddress;
}

interface Options {
  /** Whether clients need the certificate of `IDENTITY`. Default: false. */
  readonly requestCert?: boolean;
  /** The authority of a server that has TLS itself. */
  readonly targetCa?: string;
}

/** Terminates TLS in front of a server. */
export async function startTlsProxy(
  target: ServerAddress,
  { requestCert = false, targetCa: ca }: Options = {},
): Promise<TlsProxy> {
  const server = createServer({ ...IDENTITY, requestCert }, (client) => {
    const upstream = ca === undefined ? connect(target) : connectTls({ ...target, ca });
    upstream.on("error", () => client.destroy());
    client.on("error", () => upstream.destroy());
    client.pipe(upstream).pipe(client);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    address: { host: "127.0.0.1", port: Object(server.address()).port },
    [Symbol.asyncDispose]: async () => void server.close(),
  };
}
