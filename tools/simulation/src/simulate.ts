import { RandomStream } from "@holdfast/command-line/random-stream";
import { runEtcdSeed } from "./etcd-run/run-etcd-seed.ts";
import { runSeed } from "./run/run-seed.ts";
import type { SeedResult } from "./run/seed-result.ts";
import { type AnyTopology, allTopologies } from "./run/topology.ts";
import { type AnyWorkload, isEtcdWorkload } from "./run/workload.ts";

/** The parameters that the command line can choose. The seed determines those that are undefined. */
export interface AnyChoice {
  readonly topology?: AnyTopology | undefined;
  readonly workload?: AnyWorkload | undefined;
}

/** Runs one seed on any backend. `print` receives each line of the trace. */
export function simulate(
  seed: number,
  { topology, workload }: AnyChoice = {},
  print?: (line: string) => void,
): Promise<SeedResult> {
  if (isEtcdWorkload(workload)) return runEtcdSeed(seed, { workload, print });
  // A separate stream, so that the regression seeds keep their scenarios.
  const isDrawn =
    !topology && !workload && new RandomStream(seed, "backend").pick(allTopologies) === "etcd";
  if (topology === "etcd" || isDrawn) return runEtcdSeed(seed, { print });
  return runSeed(seed, { topology, workload, print });
}
