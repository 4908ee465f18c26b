import type { BackendFixture } from "@holdfast/backends";
import type { ChaosDeployment } from "@holdfast/backends/chaos/fault";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { deploy } from "../src/deploy.ts";
import type { FaultEffect } from "./fault-effect.ts";
import { backendFaults, inflict } from "./inflict.ts";
import type { ProbeClientClass } from "./probe-client.ts";

const TIMEOUT_MS = 60_000;

interface EffectCases {
  readonly fixture: BackendFixture;
  readonly probeClient: ProbeClientClass;
  /** The longest TTL in use. Fault durations are proportional to it. */
  readonly ttlMsMax: number;
  readonly effects: readonly FaultEffect[];
}

/** Defines a test for each backend fault that applies to a deployment, injected at maximum strength. */
export function describeFaultEffects(cases: EffectCases): void {
  const { fixture, effects } = cases;

  describe(`faults on ${fixture.id}`, () => {
    let deployment: ChaosDeployment;

    beforeAll(async () => {
      deployment = await deploy(fixture);
    }, TIMEOUT_MS);

    afterAll(async () => {
      await deployment[Symbol.asyncDispose]();
    }, TIMEOUT_MS);

    test("exactly the applicable faults have a test", () => {
      const applicable = backendFaults(deployment);
      const hasClock = deployment.clockObstacle === undefined;
      const tested = effects.filter(({ needsClock = false }) => hasClock || !needsClock);
      expect(tested.map(({ id }) => id).sort()).toEqual(applicable.map(({ id }) => id).sort());
    });

    for (const effect of effects) {
      test(
        `${effect.id} takes effect and then heals`,
        async ({ skip }) => {
          if (effect.needsClock && deployment.clockObstacle) skip(deployment.clockObstacle);
          await checkEffect(effect, deployment, cases);
        },
        TIMEOUT_MS,
      );
    }
  });
}

async function checkEffect(
  effect: FaultEffect,
  deployment: ChaosDeployment,
  cases: EffectCases,
): Promise<void> {
  const fault = backendFaults(deployment).find(({ id }) => id === effect.id);
  if (fault === undefined) throw new Error(`there is no fault ${effect.id}`);
  await effect.before?.(deployment);
  const { seen } = await inflict(fault, deployment, cases);
  const [first, ...others] = seen;
  if (first === undefined) throw new Error("the deployment has no member");
  effect.seen?.(first, others);
  await effect.after?.(deployment);
}
