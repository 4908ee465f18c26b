import { once } from "node:events";
import type { ChaosDeployment, Fault } from "@holdfast/backends/chaos/fault";
import { hostClock, MemoryRecorder } from "@holdfast/history";
import { expect, test } from "vitest";
import { FaultInjector } from "./fault-injector.ts";
import { ProcessFleet } from "./process-fleet.ts";

const HOUR_MS = 3_600_000;
const { nowNs, env } = hostClock({});
const { signal } = new AbortController();
const recorder = new MemoryRecorder(nowNs);

/** The faults in this file use neither servers nor workers. */
const deployment = {} as ChaosDeployment;
const planOf = (): never => {
  throw new Error("this fleet has no workers");
};
const fleet = new ProcessFleet({ size: 0, planOf, env, recorder, signal, reportProblem: planOf });

test("if a fault cannot be injected, concurrent faults are healed before run() rejects", async () => {
  let isBroken = false;
  let begin = (): void => {};
  const begun = new Promise<void>((resolve) => {
    begin = resolve;
  });
  const lasting: Fault = {
    id: "lasting",
    about: "lasts until the run ends",
    side: "backend",
    appliesTo: () => true,
    inflict: async (scene) => {
      isBroken = true;
      begin();
      await once(scene.signal, "abort");
      isBroken = false;
    },
  };
  const impossible: Fault = {
    ...lasting,
    id: "impossible",
    side: "fleet",
    inflict: async () => {
      await begun;
      throw new Error("no such worker");
    },
  };
  const scene = { deployment, fleet, ttlMsMax: 1_000, signal };
  const injector = new FaultInjector({ seed: 1, faults: [lasting, impossible], scene, recorder });
  await expect(injector.run(HOUR_MS)).rejects.toThrow("impossible could not be injected");
  expect(isBroken).toBe(false);
  expect(injector.activeFaults.size).toBe(0);
});
