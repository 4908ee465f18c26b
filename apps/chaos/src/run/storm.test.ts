import { once } from "node:events";
import type { ChaosDeployment, Fault } from "@holdfast/backends/chaos/fault";
import { hostClock, MemoryRecorder } from "@holdfast/history";
import { expect, test } from "vitest";
import { ProcessFleet } from "./process-fleet.ts";
import { Storm } from "./storm.ts";

const HOUR_MS = 3_600_000;
const { nowNs, env } = hostClock({});
const { signal } = new AbortController();
const recorder = new MemoryRecorder(nowNs);

/** No server and no process: no fault here looks at them. */
const deployment = {} as ChaosDeployment;
const planOf = (): never => {
  throw new Error("it has no processes");
};
const fleet = new ProcessFleet({ size: 0, planOf, env, recorder, signal, blame: planOf });

test("if a fault cannot be injected, concurrent faults are healed before the storm ends", async () => {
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
  const storm = new Storm({ seed: 1, faults: [lasting, impossible], scene, recorder });
  await expect(storm.rage(HOUR_MS)).rejects.toThrow("impossible could not be injected");
  expect(isBroken).toBe(false);
  expect(storm.underWay.size).toBe(0);
});
