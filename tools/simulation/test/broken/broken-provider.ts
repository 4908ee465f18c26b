import type { Sabotage } from "../../src/run/run.ts";
import type { Topology } from "../../src/run/topology.ts";

/** A realistic defect of a provider, a member or a quorum. */
export interface BrokenVariant {
  readonly id: string;
  readonly topology: Topology;
  /** Called for every run, because a defect can have state. */
  sabotage(): Sabotage;
}

/** The simulation must detect every variant within this many seeds. */
export const SEEDS_MAX = 2_000;
