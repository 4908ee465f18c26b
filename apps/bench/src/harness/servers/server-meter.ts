import type { ServerUnderTest } from "./server-under-test.ts";

/** The total cost of some work on all servers. */
export interface ServerCost {
  /** Commands sent by clients. Commands called from scripts are excluded, because they are not round trips. */
  readonly commands: number;
  /** NaN if the CPU time is unavailable. */
  readonly cpuUs: number;
}

/** Measures the cost of a strategy's work from the servers' own counters. */
export class ServerMeter {
  readonly #servers: readonly ServerUnderTest[];
  #scriptCommands: ReadonlySet<string> = new Set();

  constructor(servers: readonly ServerUnderTest[]) {
    this.#servers = servers;
  }

  get hasServers(): boolean {
    return this.#servers.length > 0;
  }

  /** Runs `work` and records which of the strategy's commands are called from scripts. */
  async learn<Value>(work: () => Promise<Value>): Promise<Value> {
    const scriptCommandsDuring = this.#servers[0]?.fixture.bench?.scriptCommandsDuring;
    if (scriptCommandsDuring === undefined) return await work();
    const urls = this.#servers.flatMap((server) => server.urls);
    const { value, commands } = await scriptCommandsDuring(urls, work);
    this.#scriptCommands = commands;
    return value;
  }

  /** Runs `work` and returns its cost. The cost is absent if there are no metered servers. */
  async measure<Value>(
    work: () => Promise<Value>,
  ): Promise<{ readonly value: Value; readonly cost?: ServerCost }> {
    if (!this.hasServers) return { value: await work() };
    const before = await this.#count();
    const value = await work();
    const after = await this.#count();
    const cost = {
      commands: after.commands - before.commands,
      cpuUs: after.cpuUs - before.cpuUs,
    };
    return { value, cost };
  }

  async #count(): Promise<ServerCost> {
    const counts = await Promise.all(this.#servers.map((server) => server.count()));
    return {
      commands: counts.reduce((sum, { calls }) => sum + commandsIn(calls, this.#scriptCommands), 0),
      cpuUs: counts.reduce((sum, { cpuUs }) => sum + cpuUs, 0),
    };
  }
}

/** Sums the commands sent by clients, excluding those that only scripts call. */
export function commandsIn(
  calls: ReadonlyMap<string, number> | undefined,
  scriptCommands: ReadonlySet<string>,
): number {
  if (calls === undefined) return Number.NaN;
  // Subcommands are counted as "container|subcommand", but `scriptCommands` has only the container name.
  return [...calls].reduce(
    (sum, [name, count]) => sum + (scriptCommands.has(name.split("|")[0] ?? name) ? 0 : count),
    0,
  );
}
