import { fixtures, withOptions } from "@holdfast/backends";
import { serverCountOf } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import { counted } from "@holdfast/command-line";
import type { ServerAddress } from "@holdfast/test-servers";
import { readServerUrls, type ServerUrl } from "../harness/servers/server-url.ts";
import { removeKeys, versionOf } from "../harness/servers/user-servers.ts";
import { type Candidate, holdfastOn, strategyCandidate, withPeers } from "./candidate.ts";
import type { UserSource } from "./open-client.ts";
import type { UserBackend } from "./user-backends.ts";

const REMAINS_DEFAULT = "whatever the backend keeps for a released lock remains";

/** A user's backend during a run. If a plain driver can use its URL too, other libraries can run on it, and it is cleaned. */
export class WorkloadUserServer {
  readonly backend: UserBackend;
  /** Empty if only Holdfast can use the backend. */
  readonly #driverUrls: readonly ServerUrl[];
  readonly #namePrefix: string;

  private constructor(backend: UserBackend, driverUrls: readonly ServerUrl[], namePrefix: string) {
    this.backend = backend;
    this.#driverUrls = driverUrls;
    this.#namePrefix = namePrefix;
  }

  static async reach(backend: UserBackend, namePrefix: string): Promise<WorkloadUserServer> {
    return new WorkloadUserServer(backend, await usableDriverUrls(backend.source), namePrefix);
  }

  get addresses(): readonly ServerAddress[] {
    return this.backend.servers.flatMap((server) => {
      const [, host, port] = /^\[?([^/]+?)\]?:(\d+)$/.exec(server) ?? [];
      return host === undefined ? [] : { host, port: Number(port) };
    });
  }

  /** Whether a strategy fits these servers. */
  supports(strategy: Strategy): boolean {
    const urls = this.#driverUrls;
    return strategy.backend === urls[0]?.backend && serverCountOf(strategy) === urls.length;
  }

  /** The backend's own row, followed by the named strategies and the other libraries that fit it. */
  candidates(named: readonly Strategy[], hasPeers: boolean): readonly Candidate[] {
    const { id, about, source, isInProcess } = this.backend;
    const prefix = this.#keyPrefix;
    const own: Candidate = {
      label: { id, about, isPeer: false, group: id },
      source:
        prefix && "url" in source
          ? { ...source, url: withOptions(source.url, { prefix }) }
          : source,
      isInProcess,
      hasAddresses: this.addresses.length > 0,
      warmUpSeconds: this.#profile?.warmUpSeconds,
      missing: undefined,
    };
    const urls = this.#driverUrls;
    const holdfast = urls[0] && holdfastOn({ backend: urls[0].backend, servers: urls.length });
    if (holdfast === undefined) {
      const label = { ...own.label, id: `other libraries on ${id}` };
      const missing = "they need a --url that the scenarios accept, without options";
      return hasPeers ? [own, { ...own, label, missing }] : [own];
    }
    const target = { urls: urls.map(({ url }) => url), namePrefix: this.#namePrefix };
    const others = withPeers([holdfast, ...named.filter((one) => this.supports(one))], hasPeers)
      .slice(1)
      // The plain pool does not run on a user's server, so it needs no rival without tokens there.
      .filter((strategy) => strategy.isPeer || named.includes(strategy))
      .map((strategy) => {
        const missing = strategy.hazard && `${strategy.hazard}, so it does not run with --url`;
        const { label, ...rest } = strategyCandidate(strategy, target, missing);
        return { ...rest, label: { ...label, group: id } };
      });
    return [own, ...others];
  }

  /** Deletes the run's data where the backend allows it, and returns a summary. Call it after the clients have stopped. */
  async clean(): Promise<string> {
    const { keysRemoved, failures } = await removeKeys(this.#driverUrls, this.#namePrefix);
    if (failures.length > 0) throw new Error(`keys may remain on ${failures.join("; ")}`);
    const isClean = this.backend.isInProcess || this.#keyPrefix !== undefined;
    const remains = isClean ? "nothing remains" : (this.#profile?.remains ?? REMAINS_DEFAULT);
    return keysRemoved === 0 ? remains : `removed ${counted(keysRemoved, "key")}; ${remains}`;
  }

  get #profile() {
    return fixtures.find(({ id }) => id === this.backend.providerName)?.bench?.workload;
  }

  /** Extends the default prefix, on which permissions may depend, so that keys shared by all names can be removed too. */
  get #keyPrefix(): string | undefined {
    const start = this.#driverUrls.length > 0 ? this.#profile?.sharedKeyPrefix : undefined;
    return start && `${start}${this.#namePrefix}`;
  }
}

async function usableDriverUrls(source: UserSource): Promise<readonly ServerUrl[]> {
  // A driver would ignore Holdfast's options, including those for TLS, and would not expand variables.
  if (!("url" in source) || /\?|\$\{/.test(source.url)) return [];
  try {
    const urls = readServerUrls(source.url);
    await Promise.all(urls.map((server) => versionOf(server)));
    return urls;
  } catch {
    // The user may be permitted only to lock. If the server is unusable, Holdfast's client reports why.
    return [];
  }
}
