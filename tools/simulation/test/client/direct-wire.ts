import type { SimulatedRedis } from "../../src/redis/simulated-redis.ts";
import type { Wire, WireConnection, WireHandlers } from "../../src/redis/wire.ts";

/** A network without delays in front of one simulated server, with switches for faults. */
export class DirectWire implements Wire {
  /** If true, commands are executed but their replies are dropped. */
  isLosingReplies = false;
  lostCount = 0;
  isRefusing = false;
  /** If true, connection attempts hang. */
  isSilent = false;
  readonly #server: SimulatedRedis;
  readonly #open = new Set<DirectConnection>();

  constructor(server: SimulatedRedis) {
    this.#server = server;
  }

  connect(handlers: WireHandlers): WireConnection {
    const connection = new DirectConnection(this, handlers);
    this.#open.add(connection);
    queueMicrotask(() => {
      if (this.isSilent) return;
      if (this.isRefusing) this.#end(connection, new Error("connect ECONNREFUSED"));
      else connection.notify(() => handlers.up());
    });
    return connection;
  }

  /** Resets every connection. */
  cut(): void {
    for (const connection of this.#open) this.#end(connection, new Error("read ECONNRESET"));
  }

  /** Ends all faults, and resets the connections if replies were being dropped. */
  heal(): void {
    if (this.isLosingReplies) this.cut();
    this.isLosingReplies = false;
    this.isRefusing = false;
    this.isSilent = false;
  }

  execute(command: readonly string[], done: (reply: unknown) => void): void {
    const reply = this.#server.execute(command, done);
    if (this.isLosingReplies) this.lostCount += 1;
    else done(reply);
  }

  #end(connection: DirectConnection, error: Error): void {
    this.#open.delete(connection);
    connection.notify((handlers) => handlers.down(error));
    connection.close();
  }
}

class DirectConnection implements WireConnection {
  readonly #wire: DirectWire;
  readonly #handlers: WireHandlers;
  #isClosed = false;

  constructor(wire: DirectWire, handlers: WireHandlers) {
    this.#wire = wire;
    this.#handlers = handlers;
  }

  send(command: readonly string[]): void {
    queueMicrotask(() => {
      this.#wire.execute(command, (reply) => this.notify((handlers) => handlers.reply(reply)));
    });
  }

  notify(callback: (handlers: WireHandlers) => void): void {
    if (!this.#isClosed) callback(this.#handlers);
  }

  close(): void {
    this.#isClosed = true;
  }
}
