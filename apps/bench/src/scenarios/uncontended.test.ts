import { clientOfLocks } from "@holdfast/backends/bench/holdfast-strategy";
import { createLocks, memory } from "@holdfast/core";
import { expect, test, vi } from "vitest";
import { Fleet, type Step } from "../harness/processes/fleet.ts";
import type { Stage } from "../harness/scenario.ts";
import { ServerMeter } from "../harness/servers/server-meter.ts";
import { uncontended } from "./uncontended.ts";

test("64 callers use four clients evenly, and pass waitMs as the README does", async () => {
  const managers = Array.from({ length: 4 }, () => createLocks({ provider: memory() }));
  const spies = managers.map((locks) => vi.spyOn(locks, "using"));
  const start: Stage["start"] = async (_processes, { clientCount = 1, ...options } = {}) => {
    const clients = managers
      .slice(0, clientCount)
      .map((locks) => clientOfLocks(locks, { urls: [], ...options }));
    const [first = expect.unreachable()] = clients;
    const run = <Argument, Reply>(step: Step<Argument, Reply>, argument: Argument) =>
      step(first, argument, clients);
    const fleet = new Fleet([]);
    fleet.at = () => ({ run, signal: () => {} });
    fleet.runAll = async (step, argument) => [await run(step, argument)];
    return fleet;
  };
  const params = uncontended.variants[1]?.params ?? {};
  const probe = await uncontended.open({
    params,
    start,
    meter: new ServerMeter([]),
    warmUpSeconds: 0,
  } as Stage);
  await probe.takeTurn?.(0);
  // Each caller makes one call in the warm-up, and one in the turn.
  expect(spies.map(({ mock }) => mock.calls.map(([, , options]) => options))).toEqual(
    Array(4).fill(Array(32).fill({ waitMs: 5_000 })),
  );
  await Promise.all(managers.map((locks) => locks.close()));
});
