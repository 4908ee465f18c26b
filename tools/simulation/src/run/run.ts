import type { LockProvider, QuorumOptions } from "@holdfast/core";
import type { World } from "../world/world.ts";
import type { Backend } from "./backend.ts";
import type { Client } from "./client.ts";
import type { Observer } from "./observer.ts";
import type { Resource } from "./resource.ts";
import type { Scenario } from "./scenario.ts";

/** Deliberate defects, for testing that the simulation detects them. */
export interface Sabotage {
  /** Wraps each client's provider for a server. `index` is the server's position in the quorum. */
  provider?(provider: LockProvider, index: number): LockProvider;
  /** Delays every client timer by this much more than is allowed. */
  readonly timersLateMs?: number;
  /** Overrides options of the quorum. */
  readonly quorum?: Pick<QuorumOptions, "restartGuardMs">;
}

/** The state that all parts of a run share. */
export interface Run {
  readonly world: World;
  readonly scenario: Scenario;
  readonly backend: Backend;
  readonly observer: Observer;
  readonly resource: Resource;
  /** The clients that have started and not crashed. */
  clients: Client[];
  /** Once true, no new fault starts and the workers finish. */
  isHealing: boolean;
}
