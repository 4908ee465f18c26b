import { allTopologies } from "../run/topology.ts";
import { ETCD_WORKLOADS } from "../run/workload.ts";

export const helpText: string = `Runs Holdfast in virtual time with injected faults, and checks its guarantees.

Usage: npm run sim -- [flags]

  --seeds n        number of seeds to run (default: 1,000; with --seed alone: 1)
  --seed s         first seed; the others are consecutive (default: random)
  --minutes m      run for this long instead of a number of seeds
  --topology t     use only this backend: ${allTopologies.join(", ")}
  --workload w     use only this workload: random (calls and faults), sets (also overlapping sets),
                   split-votes (split votes of a quorum, followed by member failures) or
                   empty-restarts (one Redis server that loses its data). etcd has its own workloads:
                   ${ETCD_WORKLOADS.join(", ")}
  --jobs n         number of threads (default: one per core)
  --trace          print every event of one seed
  --json FILE      also write the result to this file
  --help           show this help

A seed gives the same run on every machine. A failing seed is printed with its
violations and the command that reproduces it, and the exit code is 1. Ctrl-C ends the
run early and prints the totals so far.
`;
