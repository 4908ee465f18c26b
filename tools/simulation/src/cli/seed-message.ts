import type { SeedViolation } from "../run/observer.ts";
import type { Choice } from "../run/scenario.ts";
import type { Topology } from "../run/topology.ts";

/** Consecutive seeds for one thread. */
export interface Chunk {
  readonly firstSeed: number;
  readonly seedCount: number;
  readonly choice: Choice;
}

export interface FailedSeed {
  readonly seed: number;
  readonly topology: Topology;
  readonly violations: readonly SeedViolation[];
}

export interface ChunkResult {
  readonly chunk: Chunk;
  readonly eventCount: number;
  readonly failed: readonly FailedSeed[];
}
