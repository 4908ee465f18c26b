import type { RandomStream } from "@holdfast/command-line/random-stream";
import { Channel } from "./channel.ts";
import type { Host } from "./host.ts";
import type { Link } from "./link.ts";
import type { Scheduler } from "./scheduler.ts";

/** Handles one request on a running server, and calls `answer` with each reply. */
export type Service<Request, Reply> = (request: Request, answer: (reply: Reply) => void) => void;

/** The events of a connection, each delivered as a task of the client's host. */
export interface ConnectionHandlers<Reply> {
  up(): void;
  reply(reply: Reply): void;
  down(error: Error): void;
}

export interface ConnectionParts<Request, Reply> {
  readonly scheduler: Scheduler;
  /** The network's random stream. */
  readonly random: RandomStream;
  readonly client: Host;
  readonly server: ServerPort<Request, Reply>;
  readonly link: Link;
  readonly handlers: ConnectionHandlers<Reply>;
}

/** A server's listening port. It tracks its connections so that a crash can reset them. */
export class ServerPort<Request, Reply> {
  readonly host: Host;
  readonly service: Service<Request, Reply>;
  readonly connections: Set<Connection<Request, Reply>> = new Set();
  isListening = true;
  /** Increases at each crash, so that a restarted server does not read requests sent to the previous process. */
  incarnation = 0;

  constructor(host: Host, service: Service<Request, Reply>) {
    this.host = host;
    this.service = service;
  }

  /** Simulates the exit of the server's process: unread requests are lost, and all connections are reset. */
  close(): void {
    this.isListening = false;
    this.incarnation += 1;
    for (const connection of [...this.connections]) connection.reset("server");
  }

  /** Accepts connections again after a restart. */
  open(): void {
    this.isListening = true;
  }
}

/** A connection with the semantics of TCP: each direction is ordered, and data is delayed but lost only in a reset. */
export class Connection<Request, Reply> {
  readonly #parts: ConnectionParts<Request, Reply>;
  readonly #requests: Channel<Request>;
  readonly #replies: Channel<() => void>;
  #isClosed = false;
  /** The incarnation of the server that accepted the connection. */
  #incarnation: number | undefined;

  constructor(parts: ConnectionParts<Request, Reply>) {
    this.#parts = parts;
    const { scheduler, link } = parts;
    this.#requests = new Channel({
      scheduler,
      link,
      direction: "toServer",
      deliver: (request) => this.#arrived(request),
    });
    this.#replies = new Channel({
      scheduler,
      link,
      direction: "toClient",
      deliver: (callback) => this.#deliver(callback),
    });
    this.#connect(parts.client.clock.nowNs);
  }

  get client(): Host {
    return this.#parts.client;
  }

  send(request: Request): void {
    if (!this.#isClosed) this.#requests.send(request, this.#parts.client.clock.nowNs);
  }

  /** Closes the connection from the client's side. Requests that were sent can still arrive. */
  close(): void {
    this.#isClosed = true;
    this.#parts.server.connections.delete(this);
  }

  /**
   * Breaks the connection. If it breaks `between` the hosts, some messages in flight still arrive. If the `server`
   * crashed, it reads nothing more, and the reset reaches the client after the network delay.
   */
  reset(where: "between" | "server"): void {
    const { random, scheduler, server, handlers } = this.#parts;
    const isServer = where === "server";
    this.#requests.cut(isServer ? 0 : random.integer(0, this.#requests.pendingCount));
    server.connections.delete(this);
    const down = (): void => {
      this.#isClosed = true;
      handlers.down(new Error("read ECONNRESET"));
    };
    if (isServer) {
      this.#replies.send(down, scheduler.nowNs);
      this.#replies.close();
    } else {
      this.#replies.cut(random.integer(0, this.#replies.pendingCount));
      this.#deliver(down);
    }
  }

  /** The SYN is retransmitted until the link is open. */
  #connect(atNs: number): void {
    const { link, scheduler } = this.#parts;
    if (link.isBlocked("toServer")) link.onceOpen(() => this.#connect(atNs));
    else scheduler.at(Math.max(atNs, scheduler.nowNs) + link.delayNs(), () => this.#accept());
  }

  /** The kernel accepts connections even while the server's process is paused. */
  #accept(): void {
    if (this.#isClosed) return;
    const { server, handlers } = this.#parts;
    const refuse = (): void => {
      this.#isClosed = true;
      handlers.down(new Error("connect ECONNREFUSED"));
    };
    if (server.isListening) {
      this.#incarnation = server.incarnation;
      server.connections.add(this);
      this.#replies.send(() => handlers.up(), this.#parts.scheduler.nowNs);
    } else {
      this.#replies.send(refuse, this.#parts.scheduler.nowNs);
    }
  }

  #arrived(request: Request): void {
    const { server } = this.#parts;
    server.host.receive("message", () => {
      if (!server.isListening || server.incarnation !== this.#incarnation) return;
      server.service(request, (reply) => this.#answer(reply));
    });
  }

  #answer(reply: Reply): void {
    const { handlers, server } = this.#parts;
    this.#replies.send(() => handlers.reply(reply), server.host.clock.nowNs);
  }

  #deliver(callback: () => void): void {
    this.#parts.client.receive("message", () => {
      if (!this.#isClosed) callback();
    });
  }
}
