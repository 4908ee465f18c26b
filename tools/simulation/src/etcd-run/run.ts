import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { World } from "../world/world.ts";
import type { Checker } from "./checker.ts";
import type { Cluster } from "./cluster.ts";
import type { KnownLeftovers } from "./known-leftovers.ts";
import type { Odds } from "./odds.ts";
import type { EtcdScenario } from "./scenario.ts";

/** The state that all parts of a run on etcd share. */
export interface EtcdRun {
  readonly world: World;
  readonly scenario: EtcdScenario;
  /** The workload's random stream. */
  readonly random: RandomStream;
  readonly odds: Odds;
  readonly cluster: Cluster;
  readonly checker: Checker;
  readonly knownLeftovers: KnownLeftovers;
}
