import { fixtures } from "@holdfast/backends";
import { versionKeyOf } from "../harness/machine/versions.ts";
import type { SavedResult } from "../report/json/read-result.ts";
import { commitLines } from "../report/sections/commit-text.ts";
import { latencyLines } from "../report/sections/latency-text.ts";
import { repeatCommand } from "../report/sections/repeat-command.ts";
import { warningsOf } from "../report/sections/report-sections.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { flawsOf, flawText } from "./refusal.ts";

/** The display name of each program: the title of the first fixture that uses it. */
const NAMED = [
  ["node", "Node"] as const,
  ...fixtures.map(({ programs, title }) => [programs.map(versionKeyOf)[0] ?? "", title] as const),
].filter(([key], index, all) => all.findIndex(([other]) => other === key) === index);

/** When the result was measured, with which code, and how far it can be trusted. */
export function measuredText(report: ScenarioResult): string {
  const flaws = flawsOf(report).map(({ summary }) => summary);
  if (flaws.length === 0) return dateText(report);
  const warning = `**This run ${new Intl.ListFormat("en-GB").format(flaws)}.** Treat its figures as rough.`;
  return `${dateText(report)}\n${warning}`;
}

export function dateText({ startedAt, commit, versions }: SavedResult): string {
  if (startedAt === undefined) throw new Error("a published result must have a startedAt date");
  const build = `Holdfast ${versions["@holdfast/core"]}${commit ? ` (commit \`${commit}\`)` : ""}`;
  return `Measured on ${startedAt.slice(0, 10)} with ${build}.`;
}

/** Names the version of each published result, because a release may measure only the workload again. */
export function versionsText(workloads: readonly SavedResult[], scenarios: SavedResult): string {
  const versionOf = ({ versions }: SavedResult) => versions["@holdfast/core"];
  const waits = [...new Set(workloads.map(versionOf))].join(" and ");
  const others = versionOf(scenarios);
  return waits === others
    ? `Measured with Holdfast ${waits}.`
    : `The waits were measured with Holdfast ${waits}, and the other figures with ${others}.`;
}

/** The hardware, and the versions of Node.js and the servers. */
export function setupText({ machine, versions }: SavedResult): string {
  const software = NAMED.flatMap(([key, name]) =>
    (versions[key] ?? "unknown") === "unknown" ? [] : [`${name} ${versions[key]}`],
  );
  const pinned = machine.pinnedCore === null ? "" : ", clients and servers pinned to one core";
  return `${machine.cores} cores of ${machine.cpu}${pinned}, ${machine.os.replace(/ \(linux .*/, "")}, ${software.join(", ")}.`;
}

/** The date, code, hardware and command of a result, and the path of its file, which the package omits. */
export function sourceText(report: ScenarioResult, file: string): string {
  const missing = new Set(
    report.notMeasured.map(({ strategy, scenario }) => `${strategy} (${scenario})`),
  );
  const { refused: _, ...measured } = report;
  return [
    dateText(report),
    setupText(report),
    ...latencyLines(report),
    ...commitLines(report),
    ...warningsOf(measured),
    ...(missing.size === 0 ? [] : [`Failed or unavailable: ${[...missing].join(", ")}.`]),
    `The full results are in \`${file}\`. To repeat: \`${repeatCommand(report)}\``,
    ...flawsOf(report).map((flaw) => `\n${flawText(flaw)} Treat the affected figures as rough.`),
  ].join("\n");
}
