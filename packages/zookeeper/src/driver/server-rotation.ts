import type { Fault } from "@holdfast/core/provider";
import { Failure } from "../protocol/faults.ts";
import type { Server, Settings } from "../zookeeper-options.ts";
import { hostTimeoutMs, type ResolvedServer, resolveHost } from "./servers.ts";
import type { SharedRetries } from "./shared-retries.ts";

type Open<Value> = (server: ResolvedServer, timeoutMs: number) => Promise<Value>;

/** The order in which a session tries the servers. It starts at random, and continues after the last server used. */
export class ServerRotation {
  readonly #settings: Settings;
  readonly #retries: SharedRetries;
  readonly #startFraction: number;
  /** For each host, the index of the address that was tried last. */
  readonly #addressIndexes = new Map<Server, number>();
  #hostIndex: number;

  constructor(settings: Settings, retries: SharedRetries) {
    this.#retries = retries;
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
    const timeoutMs = Math.max(shareMs, settings.commandTimeoutMs);
    for (let count = 0; count < servers.length; count += 1) {
      const index = this.#nextIndex(host, servers);
      this.#addressIndexes.set(host, index);
      const server = servers[index] as ResolvedServer;
      const result = await this.#retries.attempt(server, () => open(server, timeoutMs));
      if ("value" in result) return result.value;
      // A server that explains its refusal gives the most useful error.
      if (result.isExplained) faults.unshift(result.fault);
      else faults.push(result.fault);
    }
    return undefined;
  }

  #nextIndex(host: Server, servers: readonly ResolvedServer[]): number {
    const last = this.#addressIndexes.get(host) ?? Math.floor(this.#startFraction * servers.length);
    return (last + 1) % servers.length;
  }
}
