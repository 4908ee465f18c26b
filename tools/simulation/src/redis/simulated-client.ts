import { EventEmitter } from "node:events";
import type { Clock, Timer } from "@holdfast/core";
import type { IoredisClient } from "@holdfast/redis";
import { PushMessage } from "./push-message.ts";
import type { Wire, WireConnection } from "./wire.ts";

interface SimulatedClientOptions {
  readonly wire: Wire;
  /** The clock of the client's process. */
  readonly clock: Clock;
  /**
   * If true (the ioredis default), unanswered commands are resent after a reconnect. If false, they are rejected when
   * the connection is lost, as with `maxRetriesPerRequest: 0`.
   */
  readonly resend: boolean;
  /** If true (the ioredis default), commands wait for the connection while the client is offline. */
  readonly offlineQueue: boolean;
}

/** The statuses of ioredis. Entering a status emits an event with that name. */
type ClientStatus = "connecting" | "connect" | "ready" | "close" | "reconnecting" | "end";

interface PendingCommand {
  readonly command: readonly string[];
  readonly resolve: (reply: unknown) => void;
  readonly reject: (error: Error) => void;
}

const CONNECT_TIMEOUT_MS = 1_000;
const RECONNECT_MS_MIN = 20;
const RECONNECT_MS_MAX = 1_000;
/** The ioredis default for the number of consecutive failures after which all pending commands are rejected. */
const RETRIES_MAX = 20;

const READY_CHECK: readonly string[] = ["INFO"];

/**
 * Models an ioredis client over a simulated connection. It connects when created, is ready after the server's first
 * response, and reconnects with backoff. It uses no randomness, and only the given clock.
 */
export class SimulatedClient extends EventEmitter implements IoredisClient {
  readonly #options: SimulatedClientOptions;
  #status: ClientStatus = "connecting";
  #connection: WireConnection | undefined;
  #timer: Timer | undefined;
  /** The number of consecutive lost connections and failed connection attempts. */
  #failures = 0;
  /** Commands that await a response on the current connection. */
  readonly #sent: PendingCommand[] = [];
  /** Commands from a lost connection, to be resent. */
  readonly #unanswered: PendingCommand[] = [];
  /** Commands that were issued while the client was not ready. */
  readonly #offline: PendingCommand[] = [];

  constructor(options: SimulatedClientOptions) {
    super();
    this.#options = options;
    this.#open();
  }

  get status(): string {
    return this.#status;
  }

  /** Creates a client with the same options. Overrides are ignored. */
  duplicate(): SimulatedClient {
    return new SimulatedClient(this.#options);
  }

  /** Emits the channel's messages as `message` events until this connection ends. */
  subscribe(channel: string): Promise<unknown> {
    return this.call("SUBSCRIBE", channel);
  }

  call(...command: string[]): Promise<unknown> {
    return new Promise((resolve, reject) => this.#submit({ command, resolve, reject }));
  }

  /** Reconnects after `disconnect`. */
  async connect(): Promise<void> {
    if (this.#status !== "end") throw new Error("Redis is already connecting/connected");
    this.#open();
  }

  /** Closes the connection without reconnecting, and rejects all pending commands. */
  disconnect(): void {
    if (this.#status === "end") return;
    this.#timer?.cancel();
    this.#connection?.close();
    this.#connection = undefined;
    this.#enter("close");
    this.#enter("end");
    this.#rejectAll(new Error("Connection is closed."));
  }

  #submit(pending: PendingCommand): void {
    if (this.#status === "ready") this.#send(pending);
    else if (this.#status === "end") pending.reject(new Error("Connection is closed."));
    else if (this.#options.offlineQueue) this.#offline.push(pending);
    else {
      const message = "Stream isn't writeable and enableOfflineQueue options is false";
      pending.reject(new Error(message));
    }
  }

  #send(pending: PendingCommand): void {
    this.#sent.push(pending);
    this.#connection?.send(pending.command);
  }

  #open(): void {
    this.#enter("connecting");
    this.#connection = this.#options.wire.connect({
      up: () => this.#up(),
      reply: (reply) => this.#replied(reply),
      down: (error) => this.#down(error),
    });
    this.#timer = this.#options.clock.setTimer(CONNECT_TIMEOUT_MS, () => {
      this.#connection?.close();
      this.#down(new Error("connect ETIMEDOUT"));
    });
  }

  #up(): void {
    this.#timer?.cancel();
    this.#enter("connect");
    this.#connection?.send(READY_CHECK);
  }

  #replied(reply: unknown): void {
    if (reply instanceof PushMessage) this.emit("message", reply.channel, reply.text);
    else if (this.#status === "connect") this.#ready();
    else this.#settle(reply);
  }

  #settle(reply: unknown): void {
    const pending = this.#sent.shift();
    if (pending === undefined) throw new Error("received a reply without a pending command");
    if (reply instanceof Error) pending.reject(reply);
    else pending.resolve(reply);
  }

  #ready(): void {
    this.#failures = 0;
    this.#enter("ready");
    const waiting = [...this.#unanswered.splice(0), ...this.#offline.splice(0)];
    for (const pending of waiting) this.#send(pending);
  }

  #down(error: Error): void {
    const { clock, resend } = this.#options;
    this.#timer?.cancel();
    this.#connection = undefined;
    if (this.listenerCount("error") > 0) this.emit("error", error);
    this.#enter("close");
    this.#unanswered.push(...this.#sent.splice(0));
    this.#failures += 1;
    this.#enter("reconnecting");
    this.#timer = clock.setTimer(reconnectMs(this.#failures), () => this.#open());
    if (!resend || this.#failures % (RETRIES_MAX + 1) === 0) {
      this.#rejectAll(new Error("Reached the max retries per request limit"));
    }
  }

  #rejectAll(error: Error): void {
    const pending = [
      ...this.#offline.splice(0),
      ...this.#unanswered.splice(0),
      ...this.#sent.splice(0),
    ];
    for (const { reject } of pending) reject(error);
  }

  /** Changes the status immediately. The event is emitted in a microtask, before any command that settles now. */
  #enter(status: ClientStatus): void {
    this.#status = status;
    queueMicrotask(() => this.emit(status));
  }
}

function reconnectMs(failures: number): number {
  return Math.min(RECONNECT_MS_MIN * 2 ** failures, RECONNECT_MS_MAX);
}
