import type { SeedViolation } from "./observer.ts";
import type { AnyTopology } from "./topology.ts";

export interface SeedResult {
  readonly seed: number;
  readonly scenario: { readonly topology: AnyTopology };
  readonly eventCount: number;
  readonly traceHash: string;
  readonly violations: readonly SeedViolation[];
}

export function describeError(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
