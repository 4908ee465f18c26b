import { createConnection, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Member } from "@holdfast/backends/chaos/fault";
import type { ProbeClient, ProbeClientClass } from "./probe-client.ts";

const REQUEST_EVERY_MS = 15;

/** What a probe observed during a fault. */
export interface Observations {
  readonly errors: readonly string[];
  readonly tookMsMax: number;
  readonly responseCount: number;
  /** The server's clock offset per response, including the time that the request took to arrive. */
  readonly aheadMs: readonly number[];
  /** How often the idle connection was closed. */
  readonly closedCount: number;
  /** The number of pub/sub messages received on the idle connection (Redis only). */
  readonly messageCount: number;
}

/** Sends requests continuously to one member through its proxy. */
export class Probe {
  readonly #client: ProbeClient;
  readonly #connectIdle: () => Socket;
  readonly #errors: string[] = [];
  readonly #aheadMs: number[] = [];
  #tookMsMax = 0;
  #closedCount = 0;
  #messageCount = 0;
  #isStopped = false;
  #socket: Socket;
  #loop: Promise<void> | undefined;
  #responseCount = 0;

  constructor(member: Member, Client: ProbeClientClass) {
    const { host, port } = member.proxy;
    this.#client = new Client({ host, port });
    this.#connectIdle = () => {
      const socket = createConnection({ host, port });
      // On Redis, every probe request publishes a message to this channel.
      if ("command" in member.server) socket.write("SUBSCRIBE probe\r\n");
      socket.on("error", () => {});
      socket.on("data", (bytes: Buffer) => this.#onData(bytes));
      socket.once("close", () => this.#closed(socket));
      return socket;
    };
    this.#socket = this.#connectIdle();
  }

  /** Returns whether a request succeeds now. The first success starts the request loop. */
  async isHealthy(): Promise<boolean> {
    try {
      await this.#client.send();
      if (!this.#isStopped) this.#loop ??= this.#runLoop();
      return true;
    } catch {
      return false;
    }
  }

  /** Stops the request loop and returns the observations. */
  stop(): Observations {
    this.#isStopped = true;
    return {
      errors: [...this.#errors],
      tookMsMax: this.#tookMsMax,
      responseCount: this.#responseCount,
      aheadMs: [...this.#aheadMs],
      closedCount: this.#closedCount,
      messageCount: this.#messageCount,
    };
  }

  async close(): Promise<void> {
    this.#isStopped = true;
    this.#socket.destroy();
    await this.#loop;
    await this.#client.close();
  }

  async #runLoop(): Promise<void> {
    while (!this.#isStopped) {
      await this.#sendOnce();
      await sleep(REQUEST_EVERY_MS);
    }
  }

  async #sendOnce(): Promise<void> {
    const sentAtMs = Date.now();
    try {
      const wallMs = await this.#client.send();
      this.#responseCount += 1;
      if (wallMs !== undefined) this.#aheadMs.push(wallMs - sentAtMs);
    } catch (error) {
      this.#errors.push(textOf(error));
    }
    this.#tookMsMax = Math.max(this.#tookMsMax, Date.now() - sentAtMs);
  }

  #onData(bytes: Buffer): void {
    if (this.#loop !== undefined && bytes.includes("message")) this.#messageCount += 1;
  }

  #closed(socket: Socket): void {
    if (this.#isStopped || socket !== this.#socket) return;
    this.#closedCount += 1;
    // Reconnect after a delay, to avoid a busy loop while the proxy refuses connections.
    setTimeout(() => {
      if (!this.#isStopped) this.#socket = this.#connectIdle();
    }, REQUEST_EVERY_MS);
  }
}

function textOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const code = "code" in error ? `${String(error.code)} ` : "";
  const cause = error.cause === undefined ? "" : `: ${textOf(error.cause)}`;
  return `${code}${error.message}${cause}`;
}
