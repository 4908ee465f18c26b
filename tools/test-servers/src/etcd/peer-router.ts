import { once } from "node:events";
import { createConnection, createServer, type Server, type Socket } from "node:net";
import type { ServerAddress } from "../harness/launch-plan.ts";

/** Every Raft connection starts with an HTTP request whose header identifies the sending member. */
const SENDER_HEADER = /^x-server-from: *([\da-f]+)\r$/im;
const HEAD_END = "\r\n\r\n";
const HEAD_BYTES_MAX = 16 * 1024;
/** Used for requests without that header, such as version checks. */
const UNKNOWN_SENDER = "unknown";

/** The peer endpoint of one etcd member. It routes each connection by the id of the sending member. */
export class EtcdPeerRouter implements AsyncDisposable {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  readonly #route: (senderId: string) => Promise<ServerAddress>;

  private constructor(route: (senderId: string) => Promise<ServerAddress>) {
    this.#route = route;
    this.#server = createServer({ noDelay: true }, (socket) => this.#accept(socket));
  }

  /** `route` returns the target address for connections from the given member. */
  static async open(route: (senderId: string) => Promise<ServerAddress>): Promise<EtcdPeerRouter> {
    const router = new EtcdPeerRouter(route);
    router.#server.listen({ port: 0, host: "127.0.0.1", exclusive: true });
    await once(router.#server, "listening");
    return router;
  }

  get url(): string {
    const address = this.#server.address();
    if (address === null || typeof address === "string") throw new Error("the router is closed");
    return `http://127.0.0.1:${address.port}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closed = once(this.#server, "close");
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
    await closed;
  }

  #accept(socket: Socket): void {
    this.#track(socket);
    let head = Buffer.alloc(0);
    const onData = (bytes: Buffer): void => {
      head = Buffer.concat([head, bytes]);
      if (!head.includes(HEAD_END) && head.length < HEAD_BYTES_MAX) return;
      socket.off("data", onData);
      socket.pause();
      const [, senderId = UNKNOWN_SENDER] = SENDER_HEADER.exec(head.toString("latin1")) ?? [];
      void this.#forward(socket, head, senderId);
    };
    socket.on("data", onData);
  }

  async #forward(socket: Socket, head: Buffer, senderId: string): Promise<void> {
    const { host, port } = await this.#route(senderId);
    const upstream = createConnection({ host, port, noDelay: true });
    this.#track(upstream);
    upstream.write(head);
    socket.pipe(upstream).pipe(socket);
    socket.once("close", () => upstream.destroy());
    upstream.once("close", () => socket.destroy());
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on("error", () => socket.destroy());
    socket.once("close", () => this.#sockets.delete(socket));
  }
}
