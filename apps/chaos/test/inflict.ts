import { setTimeout as sleep } from "node:timers/promises";
import { fixtureOf } from "@holdfast/backends";
import type { ChaosDeployment, Fault, Scene } from "@holdfast/backends/chaos/fault";
import type { Fleet } from "@holdfast/backends/chaos/fleet";
import { until } from "@holdfast/test-servers";
import { faultsOf } from "../src/faults.ts";
import { applicability } from "../src/run/choose-faults.ts";
import { type Observations, Probe } from "./probe.ts";
import type { ProbeClientClass } from "./probe-client.ts";
import { StrongestStream } from "./strongest-stream.ts";

const HEAL_MS_MAX = 20_000;

/** The lock names that a fault can target. */
export const LOCK_NAMES: readonly string[] = ["orders"];

/** Backend faults must not use the workers. */
const emptyFleet: Fleet = new Proxy({} as Fleet, {
  get(_target, property) {
    if (property === "names") return LOCK_NAMES;
    if (property === "size") return 0;
    throw new Error(`a backend fault accessed the fleet: ${String(property)}`);
  },
});

export interface InjectionResult {
  readonly notes: readonly string[];
  /** One entry per member. */
  readonly seen: readonly Observations[];
}

/**
 * Injects a fault while probing each member through its proxy. Resolves when the fault has healed and every member
 * responds again.
 */
export async function inflict(
  fault: Fault,
  deployment: ChaosDeployment,
  { ttlMsMax, probeClient }: { readonly ttlMsMax: number; readonly probeClient?: ProbeClientClass },
): Promise<InjectionResult> {
  const notes: string[] = [];
  const scene: Scene = {
    deployment,
    fleet: emptyFleet,
    ttlMsMax,
    signal: new AbortController().signal,
    random: new StrongestStream(),
    sleep: async (ms) => void (await sleep(ms)),
    note: (text) => void notes.push(text),
  };
  const probes = probeClient
    ? deployment.members.map((member) => new Probe(member, probeClient))
    : [];
  try {
    await Promise.all(probes.map((probe) => probe.isHealthy()));
    await fault.inflict(scene);
    await deployment.ready();
    const allHealthy = async (): Promise<boolean> =>
      (await Promise.all(probes.map((probe) => probe.isHealthy()))).every(Boolean);
    const seen = probes.map((probe) => probe.stop());
    await until(`${fault.id} has healed`, allHealthy, HEAL_MS_MAX);
    return { notes, seen };
  } finally {
    await Promise.all(probes.map((probe) => probe.close()));
  }
}

/** The network, server and backend-specific faults that apply to a deployment. */
export function backendFaults(deployment: ChaosDeployment): readonly Fault[] {
  return faultsOf(fixtureOf(deployment.backend)).filter(
    (fault) => fault.side !== "fleet" && applicability(fault, deployment) === true,
  );
}
