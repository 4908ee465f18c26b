import type { CheckOptions } from "../../src/check-options.ts";
import type { CheckerName } from "../../src/violation.ts";
import type { Implementation } from "../world/run-scenario.ts";
import type { Fault, Scenario } from "../world/scenario.ts";

/** A lock with one defect that real implementations have had, and the checker that must detect it. */
export interface BrokenProvider {
  readonly id: string;
  /** A description of the defect. */
  readonly fault: string;
  readonly caughtBy: CheckerName;
  readonly scenario: Scenario;
  readonly implementation: Implementation;
  /** Overrides the default bounds of the scenario. */
  readonly bounds?: Partial<CheckOptions>;
}

const TTL_MS = 300;
/** Much longer than every bound, so that the checkers detect a lock that only expiry frees. */
export const LONG_TTL_MS = 6_000;

/** Four clients that compete for one lock on one server. */
export function oneServer(faults: readonly Fault[], ttlMs: number = TTL_MS): Scenario {
  return { members: 1, clients: 4, names: 1, rounds: 12, ttlMs, faults };
}

/** Four clients that compete for one lock on a quorum of three servers. */
export function threeServers(faults: readonly Fault[], ttlMs: number = TTL_MS): Scenario {
  return { ...oneServer(faults, ttlMs), members: 3 };
}

/** A longer run with one client, which only its own leftover locks can block. */
export function oneClient(scenario: Scenario): Scenario {
  return { ...scenario, clients: 1, rounds: 40 };
}

export function times(count: number, fault: Fault): readonly Fault[] {
  return Array.from({ length: count }, () => fault);
}
