import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import type { Params, Scenario, Stage } from "../scenario.ts";
import type { CorePinning } from "../server/core-pinning.ts";
import { ServerMeter } from "../server/server-meter.ts";
import type { Servers } from "../server/servers.ts";
import { Agent, type AgentRequest } from "./agent.ts";
import { Fleet } from "./fleet.ts";
import { mergeLockReports } from "./watched-client.ts";

/**
 * Starts agent processes and pins them to the measured core. It tracks all running agents, so that an interrupted run
 * leaves none behind.
 */
export class AgentHost {
  readonly servers: Servers;
  readonly #pinning: CorePinning;
  readonly #onLocks: ((locks: readonly LockSight[]) => void) | undefined;
  readonly #fleets = new Set<Fleet>();
  /** The latest lock report of each monitored agent. */
  readonly #locks = new Map<Agent, readonly LockSight[]>();

  /** With `onLocks`, agents report their held and awaited locks. This overhead is included in the results. */
  constructor(
    pinning: CorePinning,
    servers: Servers,
    onLocks?: (locks: readonly LockSight[]) => void,
  ) {
    this.#pinning = pinning;
    this.servers = servers;
    this.#onLocks = onLocks;
  }

  stageOf(scenario: Scenario, strategy: Strategy, params: Params): Stage {
    const servers = this.servers.of(strategy);
    const target = this.servers.targetOf(strategy);
    const routes = "latencyMs" in params ? this.servers.relay?.routes : undefined;
    return {
      strategy,
      params,
      servers,
      target,
      pinning: this.#pinning,
      meter: new ServerMeter(servers),
      start: (processes, options) => {
        const ids = { scenarioId: scenario.id, strategyId: strategy.id };
        const watch = this.#onLocks !== undefined;
        return this.#start(processes, {
          kind: "open",
          ...ids,
          target: { ...target, ...options },
          routes,
          watch,
        });
      },
    };
  }

  async #start(processes: number, request: AgentRequest): Promise<Fleet> {
    const agents = Array.from({ length: processes }, () => this.#spawn());
    const fleet = new Fleet(agents);
    this.#fleets.add(fleet);
    await Promise.all(agents.map((agent) => fleet.send(agent, request)));
    // Agents start faster unpinned, so they are pinned only now.
    const { core } = this.#pinning;
    if (core !== undefined && !agents.every(({ pid }) => this.#pinning.pin(pid))) {
      throw new Error(`could not pin a benchmark process to core ${core}`);
    }
    return fleet;
  }

  /** Stops all agents gracefully, or kills them if `force` is set. */
  async end({ force = false }: { readonly force?: boolean } = {}): Promise<void> {
    const fleets = [...this.#fleets];
    this.#fleets.clear();
    await Promise.all(fleets.map((fleet) => (force ? fleet.kill() : fleet[Symbol.asyncDispose]())));
  }

  #spawn(): Agent {
    const agent: Agent = new Agent((locks) => {
      if (locks.length === 0) this.#locks.delete(agent);
      else this.#locks.set(agent, locks);
      this.#onLocks?.(mergeLockReports([...this.#locks.values()].flat()));
    });
    return agent;
  }
}
