import { Interruption } from "@holdfast/command-line";
import type { Gap } from "../method/outcome.ts";
import { withTimeLimit } from "../method/time-budget.ts";
import { createProgress } from "../report/progress.ts";
import { gapParts, latencyLines, warningsOf } from "../report/report-parts.ts";
import { partText } from "../report/report-text.ts";
import { sideBySide } from "../report/side-by-side.ts";
import { sideBySidePart } from "../report/side-by-side-tables.ts";
import { measure } from "./measure.ts";
import { OVERVIEW_MS_MAX, overviewPlan } from "./overview-plan.ts";

/** Measures every available backend and prints them side by side. Returns the exit code. */
export async function overview(): Promise<number> {
  using interruption = new Interruption();
  const progress = await createProgress(process.stderr);
  progress.log(
    "comparing the backends, on loopback and with latency; this takes up to two minutes",
  );
  const signal = withTimeLimit(interruption.signal, OVERVIEW_MS_MAX, (text) => progress.log(text));
  const found = await measure(overviewPlan, [], { signal, progress, onPart() {} }).finally(() =>
    progress.stop(),
  );
  const report = { ...found, notForGating: false };
  const backends = sideBySide(report);
  const failures = found.notMeasured.filter(({ kind }) => kind === "failed");
  const lines = [
    ...(backends === undefined ? [] : [partText(sideBySidePart(backends))]),
    ...(found.results.some(({ params }) => "latencyMs" in params) ? latencyLines(report) : []),
    ...gapParts(failures).map(partText),
    ...absentLines(found.notMeasured),
    ...warningsOf(report),
    "More: npm run bench -- --quick --peers (other libraries), --full, --help",
    "To choose a backend, read docs/backends/comparison.md",
  ];
  process.stdout.write(`\n${lines.join("\n")}\n`);
  return interruption.exitCode ?? 0;
}

/** Each missing server was already logged. The suggested command installs it, or explains why it cannot. */
function absentLines(gaps: readonly Gap[]): readonly string[] {
  const ids = new Set(gaps.filter(({ kind }) => kind === "absent").map(({ strategy }) => strategy));
  if (ids.size === 0) return [];
  return [
    `No server was available for ${[...ids].join(", ")}.`,
    `To install and measure one: npm run bench -- --quick --strategies ${[...ids][0]}`,
  ];
}
