import { type BackendFixture, fixtures } from "@holdfast/backends";
import type { Fault } from "@holdfast/backends/chaos/fault";
import { networkFaults } from "./faults/network.ts";
import { serverFaults } from "./faults/servers.ts";
import { workerFaults } from "./faults/workers.ts";

/** Returns the generic faults that apply to a backend, followed by its backend-specific faults. */
export function faultsOf({ programs, chaos = {} }: BackendFixture): readonly Fault[] {
  const hasServers = programs.length > 0;
  return [
    ...workerFaults,
    ...(hasServers && chaos.isDirect !== true ? networkFaults : []),
    ...(hasServers ? serverFaults : []),
    ...(chaos.faults ?? []),
  ];
}

/** The faults of all backends, one per id, in the order of `--list`. */
export const faults: readonly Fault[] = [
  ...new Map(fixtures.flatMap(faultsOf).map((fault) => [fault.id, fault])).values(),
];
