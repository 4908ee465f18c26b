import { type Fault, reconnectDelayMs, sleep } from "@holdfast/core/provider";
import { Failure, hasReason, isRetryable } from "../protocol/faults.ts";
import type { Server, Settings } from "../zookeeper-options.ts";
import { refusalOf, serverStatus } from "./server-status.ts";
import { hostTimeoutMs, type ResolvedServer, resolveHost } from "./servers.ts";

type Open<Value> = (server: ResolvedServer, timeoutMs: number) => Promise<Value>;

/** The order in which a session tries the servers. It starts at random, and continues after the last server used. */
export class ServerRotation {
  readonly #settings: Settings;
  readonly #startFraction: number;
  /** For each host, the index of the address that was tried last. */
  readonly #addressIndexes = new Map<Server, number>();
  #hostIndex: number;
  /** When the first of the consecutive attempts failed. */
  #failingSinceMs: number | undefined;
  /** No attempt starts before this time. */
  #retryAtMs = Number.NEGATIVE_INFINITY;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#startFraction = settings.random.fraction();
    this.#hostIndex = Math.floor(this.#startFraction * settings.servers.length);
  }

  /** Tries each address of each host once, until `open` succeeds or fails permanently. */
  async tryEach<Value extends object>(open: Open<Value>): Promise<Value> {
    const { servers } = this.#settings;
    const faults: Fault[] = [];
    for (let count = 0; count < servers.length; count += 1) {
      this.#hostIndex = (this.#hostIndex + 1) % servers.length;
      const value = await this.#tryHost(servers[this.#hostIndex] as Server, open, faults);
      if (value !== undefined) return value;
    }
    throw new Failure(faults[0] as Fault);
  }

  /** The server that {@link tryEach} will try first. */
  async peek(): Promise<ResolvedServer> {
    const { servers: hosts } = this.#settings;
    const host = hosts[(this.#hostIndex + 1) % hosts.length] as Server;
    const servers = await resolveHost(host, this.#settings);
    return servers[this.#nextIndex(host, servers)] as ResolvedServer;
  }

  async #tryHost<Value>(
    host: Server,
    open: Open<Value>,
    faults: Fault[],
  ): Promise<Value | undefined> {
    const settings = this.#settings;
    const servers = await resolveHost(host, settings).catch((error: Failure) => {
      faults.push(error.fault);
      return [];
    });
    const shareMs = Math.ceil(hostTimeoutMs(settings) / servers.length);
    for (let count = 0; count < servers.length; count += 1) {
      const index = this.#nextIndex(host, servers);
      this.#addressIndexes.set(host, index);
      const server = servers[index] as ResolvedServer;
      const delayMs = this.#retryAtMs - settings.clock.monotonicMs();
      if (delayMs > 0) await sleep(settings.clock, delayMs, { ref: false });
      const startedAtMs = settings.clock.monotonicMs();
      try {
        const value = await open(server, Math.max(shareMs, settings.commandTimeoutMs));
        this.#failingSinceMs = undefined;
        return value;
      } catch (error) {
        if (!isRetryable(error) || hasReason(error, "SESSION_EXPIRED")) throw error;
        const refusal = await this.#onFailure(server, error, startedAtMs);
        // A server that explains its refusal gives the most useful error.
        if (refusal) faults.unshift({ ...refusal, address: server.address });
        else faults.push({ ...error.fault, kind: "passing" });
      }
    }
    return undefined;
  }

  /** Delays the next attempt, and returns the server's reason if it has refused the session. */
  async #onFailure(
    server: ResolvedServer,
    error: Failure,
    startedAtMs: number,
  ): Promise<Fault | undefined> {
    const isRefused = hasReason(error, "CONNECTION_LOSS") || hasReason(error, "ECONNRESET");
    this.#failingSinceMs ??= startedAtMs;
    // Asking for the reason takes a second connection.
    const connectionCount = isRefused ? 2 : 1;
    this.#retryAtMs =
      startedAtMs + connectionCount * reconnectDelayMs(startedAtMs - this.#failingSinceMs);
    return isRefused ? refusalOf(await serverStatus(server, "srvr", this.#settings)) : undefined;
  }

  #nextIndex(host: Server, servers: readonly ResolvedServer[]): number {
    const last = this.#addressIndexes.get(host) ?? Math.floor(this.#startFraction * servers.length);
    return (last + 1) % servers.length;
  }
}
