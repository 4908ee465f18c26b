import type { IncomingMessage, Server, ServerResponse } from "node:http";

/**
 * Ends keep-alive connections on shutdown, each after its current response. `server.close()` ends only the idle ones,
 * so a busy client could otherwise keep the server open, and send requests after the locks have closed.
 */
export class KeepAlive {
  readonly #responses = new Set<ServerResponse>();
  #isEnding = false;

  watch(server: Server): void {
    server.prependListener("request", (request: IncomingMessage, response: ServerResponse) => {
      if (request.httpVersionMajor !== 1) return;
      if (this.#isEnding) return endConnectionAfter(response);
      this.#responses.add(response);
      response.once("close", () => this.#responses.delete(response));
    });
  }

  end(): void {
    this.#isEnding = true;
    for (const response of this.#responses) endConnectionAfter(response);
  }
}

function endConnectionAfter(response: ServerResponse): void {
  if (response.headersSent) response.once("finish", () => response.req.socket.end());
  else response.setHeader("Connection", "close");
}
