import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { FencedResource } from "./fenced-resource.ts";
import type { ResourceRequest } from "./resource-message.ts";

/** Serves a {@link FencedResource} to the workers over newline-delimited JSON. */
export class ResourceServer implements AsyncDisposable {
  readonly resource: FencedResource = new FencedResource();
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor() {
    this.#server = createServer((socket) => this.#serve(socket));
  }

  /** Listens on a Unix socket at `path`. */
  static async start(path: string): Promise<ResourceServer> {
    const server = new ResourceServer();
    server.#server.listen(path);
    await once(server.#server, "listening");
    return server;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    this.#server.close();
    await once(this.#server, "close");
  }

  #serve(socket: Socket): void {
    this.#sockets.add(socket);
    socket.once("close", () => this.#sockets.delete(socket));
    const lines = createInterface({ input: socket });
    lines.on("line", (line) => {
      const request: ResourceRequest = JSON.parse(line);
      socket.write(`${JSON.stringify(this.resource.apply(request))}\n`);
    });
    // Connection resets are expected, because faults kill workers.
    for (const emitter of [socket, lines]) emitter.on("error", () => {});
  }
}
