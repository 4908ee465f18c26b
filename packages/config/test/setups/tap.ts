import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { ServerAddress } from "@holdfast/test-servers";

/** The first bytes of a TLS handshake record. */
const HANDSHAKE = Buffer.from([0x16, 0x03]);

/** Forwards a local port to a server, and observes whether the connections use TLS. */
export interface Tap extends AsyncDisposable {
  readonly port: number;
  /** True if the server began a TLS handshake on every connection on which it responded. */
  isEncrypted(): boolean;
}

export async function startTap({ host, port }: ServerAddress): Promise<Tap> {
  const sockets: Socket[] = [];
  const usesTls = new Map<Socket, boolean>();
  const server = createServer({ noDelay: true, allowHalfOpen: true }, (client) => {
    const upstream = connect({ host, port, noDelay: true });
    upstream.on("data", (data: Buffer) => {
      // PostgreSQL's one-byte response precedes the handshake.
      if (data.length === 1 || usesTls.get(client)) return;
      usesTls.set(client, data.subarray(0, 2).equals(HANDSHAKE));
    });
    client.on("error", () => upstream.destroy());
    upstream.on("error", () => client.end());
    client.pipe(upstream).pipe(client);
    sockets.push(client, upstream);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: Object(server.address()).port,
    isEncrypted: () => usesTls.size > 0 && [...usesTls.values()].every(Boolean),
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), "close");
    },
  };
}
