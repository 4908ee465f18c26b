import { json } from "node:stream/consumers";
import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import { runBenchmark, type ScenarioRequest } from "../cli/run-command.ts";
import { summarise } from "../harness/figures/summary.ts";
import type { Metric, Sample } from "../harness/scenario.ts";
import { errorText } from "../harness/servers/error-text.ts";
import type { SavedResult } from "../report/json/read-result.ts";
import { reportJson } from "../report/json/report-json.ts";
import { leftoverWarnings } from "../report/sections/given-servers.ts";
import type { Progress } from "../scenarios/run/measure.ts";
import { runWorkload } from "../workload/run-workload.ts";
import type { WorkloadRequest } from "../workload/workload-request.ts";
import { saveResult } from "./result-store.ts";
import type { RunOrder, RunView, VariantView } from "./run-view.ts";
import { jobOf } from "./selection.ts";

/**
 * The child process for a run started from the web page. It measures the same as `npm run bench` with the same flags,
 * and sends progress to the server. It stops early, saving partial results, when the server requests that or exits.
 */

/** The number of log lines that the page shows. */
const LOG_LINES_MAX = 20;

const stop = new AbortController();
for (const end of ["message", "disconnect", "SIGTERM", "SIGHUP"])
  process.on(end, () => stop.abort());
/** Ctrl-C reaches the whole process group, but the server decides when the run stops. */
process.on("SIGINT", () => {});
const { file, flags, sourceIds, isWatched } = (await json(process.stdin)) as RunOrder;

let log: readonly string[] = [];
let variantsBegun = 0;
let written = 0;
let now: VariantView;
let metrics: readonly Metric[] = [];
const samples = new Map<string, readonly Sample[]>();

const progress: Progress = {
  log(text) {
    log = [...log, text].slice(-LOG_LINES_MAX);
    sendChange({ log });
  },
  onVariant(scenario, { title }, slices) {
    metrics = scenario.metrics;
    samples.clear();
    now = { scenario: scenario.id, variant: title, slices, begun: 0, strategy: "", results: [] };
    variantsBegun += 1;
    sendChange({ now, variantsBegun });
  },
  onSlice(strategy) {
    now = { ...now, begun: now.begun + 1, strategy };
    sendChange({ now });
  },
  onSample(strategy, sample) {
    samples.set(strategy, [...(samples.get(strategy) ?? []), sample]);
    const results = Array.from(samples, ([id, rounds]) => ({
      strategy: id,
      scenario: now.scenario,
      variant: now.variant,
      params: {},
      metrics: summarise(metrics, rounds),
      ratios: {},
      values: {},
    }));
    now = { ...now, results };
    sendChange({ now });
  },
  stop() {},
};

/** Does nothing if the server has exited. */
function sendChange(change: Partial<RunView>): void {
  if (process.connected) process.send?.(change, undefined, undefined, () => {});
}

function write(report: SavedResult): void {
  saveResult(file, reportJson(report));
  written += 1;
  sendChange({ written });
}

function measureWorkload(request: WorkloadRequest): Promise<SavedResult> {
  return runWorkload(request, {
    signal: stop.signal,
    progress: { log: progress.log, onSlice: (slice) => sendChange({ slice }) },
    onPartialResult(workload) {
      write(workload);
      sendChange({ workload });
    },
  });
}

function measureScenarios(request: ScenarioRequest): Promise<SavedResult> {
  const { scenarios, seconds, rounds } = request;
  const isShort = scenarios.some(
    ({ secondsDefault, roundsDefault }) =>
      (seconds ?? secondsDefault) < secondsDefault || (rounds ?? roundsDefault) < roundsDefault,
  );
  const control = {
    signal: stop.signal,
    progress,
    write,
    ...(isWatched && { onLocks: (locks: readonly LockSight[]) => sendChange({ locks }) }),
  };
  return runBenchmark({ ...request, quick: isWatched || isShort }, control);
}

const { command, request } = jobOf(flags);
try {
  const report = await (command === "run"
    ? measureScenarios(request)
    : measureWorkload({ ...request, sourceIds }));
  // After Ctrl-C, no page shows the result.
  for (const warning of leftoverWarnings(report)) console.error(warning);
  write(report);
  sendChange({ phase: report.complete ? "finished" : "stopped" });
} catch (error) {
  // The workload's errors have no secrets.
  const urls = command === "run" ? request.urls.map(({ url }) => url) : [];
  sendChange({ phase: "failed", why: errorText(error, urls) });
  process.exitCode = 1;
} finally {
  // A driver keeps its connection to a server that hangs, and with it this process. The last change must be sent first.
  process.send?.({}, undefined, undefined, () => process.exit());
}
