import type { Deployment } from "@holdfast/backends";
import type { ChaosDeployment } from "@holdfast/backends/chaos/fault";
import { expect } from "vitest";
import type { Observations } from "./probe.ts";

/** The expected effect of a fault. */
export interface FaultEffect<Started extends Deployment = Deployment> {
  readonly id: string;
  /** Whether the fault needs an adjustable server clock. */
  readonly needsClock?: boolean;
  before?(deployment: ChaosDeployment<Started>): Promise<void>;
  /** Checks the observations of the first member's probe and of the other probes. */
  seen?(first: Observations, others: readonly Observations[]): void;
  after?(deployment: ChaosDeployment<Started>): Promise<void>;
}

/** Expects a matching error from the first member, and no errors from the others. */
export function fails(id: string, pattern: RegExp): FaultEffect {
  return {
    id,
    seen(first, others) {
      expect(first.errors.join("\n")).toMatch(pattern);
      for (const { errors } of others) expect(errors).toEqual([]);
    },
  };
}

/** Expects a response that took at least `atLeastMs`, and no errors. */
export function takes(id: string, atLeastMs: number): FaultEffect {
  return {
    id,
    seen({ errors, tookMsMax }) {
      expect(errors).toEqual([]);
      expect(tookMsMax).toBeGreaterThanOrEqual(atLeastMs);
    },
  };
}

/** Expects the idle connection to be closed at least `count` times. */
export function closes(id: string, count: number): FaultEffect {
  return {
    id,
    seen({ closedCount }) {
      expect(closedCount).toBeGreaterThanOrEqual(count);
    },
  };
}
