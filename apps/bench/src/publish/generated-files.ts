import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { asScenarioResult, readResult, type SavedResult } from "../report/json/read-result.ts";
import { sideBySide } from "../report/sections/side-by-side.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { conclusionOf } from "../workload/conclusion.ts";
import type { WorkloadResult } from "../workload/workload-result.ts";
import { backendBlocks } from "./backend-blocks.ts";
import { backendsChart, contentionChart, workloadChart } from "./charts.ts";
import { figureBlocks } from "./figure-blocks.ts";
import { FIGURES_FILE, HOSTED_FILE, WORKLOAD_FILE } from "./figures-file.ts";
import { withBlocks } from "./generated-blocks.ts";
import { readmeComparison } from "./readme-comparison.ts";
import { isOnlyNoisy } from "./refusal.ts";
import { measuredText, sourceText, versionsText } from "./source-text.ts";
import { checkPublishable, workloadBlock } from "./workload-blocks.ts";

const ROOT: URL = new URL("../../../../", import.meta.url);
const RESULT = `docs/benchmarks/${FIGURES_FILE}`;
const WORKLOAD = `docs/benchmarks/${WORKLOAD_FILE}`;
const HOSTED = `docs/benchmarks/${HOSTED_FILE}`;

/** A path from the repository root, and its expected contents. */
export interface GeneratedFile {
  readonly path: string;
  readonly text: string;
}

/** The charts, pages and conclusion that are generated from the committed results. Throws if one has a flaw other than noise. */
export function generatedFiles(
  report: ScenarioResult = asScenarioResult(readPublished(RESULT), RESULT),
): readonly GeneratedFile[] {
  if (report.refused !== undefined && !isOnlyNoisy(report)) {
    throw new Error(
      `--publish refused ${RESULT}. ${report.refused.join(" ")} Restore the file with git, or repeat the run on an idle machine.`,
    );
  }
  const workloadResult = publishedWorkload(WORKLOAD);
  const hostedResult = publishedWorkload(HOSTED);
  const backends = sideBySide(report);
  if (backends === undefined) throw new Error(`${RESULT} must have results for several backends`);
  const page = (path: string, blocks: Readonly<Record<string, string>>): GeneratedFile => ({
    path,
    text: withBlocks(readFileSync(new URL(path, ROOT), "utf8"), blocks),
  });
  const charted = withNoiseOnlyIn(
    report,
    backends.panels.map(({ namedVariant }) => namedVariant.scenario.id),
  );
  return [
    { path: WORKLOAD, text: withCurrentConclusion(workloadResult) },
    { path: "docs/workload.svg", text: workloadChart(workloadResult) },
    { path: "docs/crowd.svg", text: contentionChart(report) },
    { path: "docs/backends/side-by-side.svg", text: backendsChart(backends) },
    page("docs/backends/comparison.md", {
      ...backendBlocks(backends),
      measured: measuredText(charted),
    }),
    page("README.md", {
      comparison: `${readmeComparison(workloadResult, report, hostedResult)}\n${versionsText([workloadResult, hostedResult], report)}`,
    }),
    page("docs/internals/benchmarks.md", {
      source: sourceText(report, RESULT),
      workloadBackends: workloadBlock(workloadResult, WORKLOAD),
      workloadHosted: workloadBlock(hostedResult, HOSTED),
      ...figureBlocks(report),
      ...backendBlocks(backends),
    }),
  ];
}

function readPublished(path: string): SavedResult {
  return readResult(fileURLToPath(new URL(path, ROOT)));
}

function publishedWorkload(path: string): WorkloadResult {
  const result = readPublished(path);
  if (!("kind" in result)) {
    throw new Error(`${path} is not a workload's result; write it with --workload --peers --json`);
  }
  checkPublishable(result, path, path === HOSTED);
  return result;
}

/** The browser app shows the stored sentence, so that sentence must follow from the stored rows. */
function withCurrentConclusion(result: WorkloadResult): string {
  return readFileSync(new URL(WORKLOAD, ROOT), "utf8").replace(
    JSON.stringify(result.conclusion.text),
    () => JSON.stringify(conclusionOf(result).text),
  );
}

/** A page's warning applies only to the scenarios that it shows. */
function withNoiseOnlyIn(report: ScenarioResult, scenarioIds: readonly string[]): ScenarioResult {
  const noise = report.noise.map((control) =>
    scenarioIds.includes(control.scenario) ? control : { ...control, tooNoisy: [] },
  );
  return { ...report, noise };
}
