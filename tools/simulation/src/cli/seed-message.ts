import type { SeedViolation } from "../run/observer.ts";
import type { AnyTopology } from "../run/topology.ts";
import type { AnyChoice } from "../simulate.ts";

/** Consecutive seeds for one thread. */
export interface Chunk {
  readonly firstSeed: number;
  readonly seedCount: number;
  readonly choice: AnyChoice;
}

export interface FailedSeed {
  readonly seed: number;
  readonly topology: AnyTopology;
  readonly violations: readonly SeedViolation[];
}

export interface ChunkResult {
  readonly chunk: Chunk;
  readonly eventCount: number;
  readonly failed: readonly FailedSeed[];
}
