import { fixtures } from "@holdfast/backends";
import { scenarios } from "../all.ts";
import { flatTitle } from "../plans/labels.ts";
import type { Comparison, GateRow } from "./judgement.ts";

/**
 * Targets that should hold on any machine: counts, bytes, ratios within a run, and a few times with a wide margin.
 * These are the in-process targets; each fixture has its own in `bench.targets`.
 */
const TARGETS = `
contended · 4 processes × 16 contenders, 1 ms hold
  overlaps                exactly 0      memory
package · as installed
  runtimeDependencies     exactly 0      memory
  codeKib                 at most 170    memory
  importCpuOverNode       at most 1.35   memory
`;

const TARGET = /^ {2}(\w+) +(at most|at least|exactly) ([\d.]+) +(.+)$/gm;

/** Each section is a line "scenario · variant" followed by indented targets. */
const sections = [TARGETS, ...fixtures.flatMap(({ bench }) => bench?.targets ?? [])].flatMap(
  (text) => text.trim().split(/\n(?! )/),
);
const rankOf = (heading: string) => scenarios.findIndex(({ id }) => heading.startsWith(`${id} `));
const headings = [...new Set(sections.map((section) => section.split("\n")[0] ?? ""))];

/** All performance targets, with one row per strategy. */
export const gates: readonly GateRow[] = headings
  .toSorted((a, b) => rankOf(a) - rankOf(b))
  .flatMap((heading, index) => {
    const part = sections.filter((section) => section.startsWith(`${heading}\n`)).join("\n");
    const [scenario = "", variant = ""] = heading.split(" · ");
    const metrics = scenarios.find(({ id }) => id === scenario)?.metrics ?? [];
    const rows = Array.from(
      part.matchAll(TARGET),
      ([, metric = "", comparison, must, names = ""]) =>
        names.split(" ").map((strategy) => ({
          strategy,
          scenario,
          variant,
          metric,
          must: Number(must),
          comparison: comparison as Comparison,
          text: `${strategy}, ${scenario} · ${variant}: ${flatTitle(metrics.find(({ id }) => id === metric)?.title ?? metric)}`,
        })),
    );
    return rows.flat().map((row, place) => ({ id: `T${index + 1}.${place + 1}`, ...row }));
  });

/**
 * The metrics that do not depend on the speed of the machine, by scenario. Requests between contending processes do,
 * because they include polls and heartbeats.
 */
const COUNTS: Readonly<Record<string, readonly string[]>> = {
  uncontended: ["commandsPerCycle"],
  local: ["commandsPerAcquisition"],
  holding: ["heapKibPerLease"],
  garbage: ["promotedKibPerCycle"],
  package: ["runtimeDependencies", "codeKib"],
};

/** The targets of `--gate --counts`. */
export const countGates: readonly GateRow[] = gates.filter(({ scenario, metric }) =>
  COUNTS[scenario]?.includes(metric),
);
