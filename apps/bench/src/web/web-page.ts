import { strategies } from "@holdfast/backends/bench/strategies";
import { counted } from "@holdfast/command-line";
import { html, type Markup } from "@holdfast/command-line/markup";
import { QUICK_ROUNDS, quickStrategies } from "../cli/quick.ts";
import { planItems } from "../method/plan.ts";
import { reportBody } from "../page/report-body.ts";
import { groupOf } from "../report/backend-group.ts";
import { familyOf } from "../report/family.ts";
import type { Report } from "../report/report.ts";
import { scenarios } from "../scenarios.ts";
import { estimateText } from "./estimate-text.ts";
import { PUBLISHED_ID, type StoredResult } from "./result-store.ts";

/** The default selection. It omits raw drivers, which are baselines rather than usable locks. */
const usualStrategies = quickStrategies(strategies).filter(({ id }) => familyOf(id) !== "raw");
const usualScenarios = scenarios.filter(({ variants }) => variants.some(({ quick }) => quick));
const usualIds = new Set([...usualStrategies, ...usualScenarios].map(({ id }) => id));
const usualItems = planItems(usualScenarios, usualStrategies);
const usualLength = estimateText({ items: usualItems, seconds: undefined, rounds: QUICK_ROUNDS });
/** A result's title shows only the number of scenarios if there are more than this. */
const SCENARIOS_MAX = 3;

/** The results to display, and the access token for the page's links. */
export interface WebView {
  readonly token: string;
  readonly shown: StoredResult;
  /** Newest first. */
  readonly results: readonly StoredResult[];
}

/** Renders the page: the controls for a new run, and the selected result. */
export function webPage(view: WebView): string {
  return `${html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Holdfast benchmark</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="/assets/page.css">
<script type="module" src="/assets/page.js"></script>
</head>
<body>
<header><h1>Locks compared</h1>
<p id="connection" role="status"></p></header>
<main>
<section aria-label="Measure here">
<p class="row"><button form="choices" id="start">Measure on this machine</button> <button id="stop" type="button" hidden>Stop</button>
<small id="length" role="status">${usualLength}</small></p>
<p id="problem" role="alert"></p>
<div id="live"></div>
${choices()}
</section>
<div id="result">${resultPart(view)}</div>
</main>
<noscript>Enable JavaScript to run the benchmark from this page.</noscript>
</body>
</html>
`}`;
}

function choices(): Markup {
  const groups = new Set(strategies.map(({ id }) => groupOf(id)?.title ?? ""));
  return html`<details id="choose"><summary>Choose what to measure</summary>
<form id="choices">
<p class="row"><button type="reset">Defaults</button> <button type="button" value="all">Select all</button> <button type="button" value="">Select none</button></p>
<fieldset><legend>Duration</legend>
<label>Rounds <input type="number" name="rounds" min="1" max="1000" value="${QUICK_ROUNDS}"></label>
<label>Seconds per slice <input type="number" name="seconds" min="0.01" max="600" step="any"></label>
<small>Leave empty to use each scenario’s default.</small>
<label><input type="checkbox" name="watch"> <span>Monitor locks <small>Shows holders, waiters and tokens during the run. The overhead distorts the results.</small></span></label>
</fieldset>
<fieldset><legend>Network</legend>
<label>Added latency (ms) <input type="number" name="latency" min="0" max="100" step="any"></label>
<small>Added to every round trip between a client and a server. Strategies without a server are skipped.</small>
</fieldset>
${boxes("Scenarios", "scenarios", scenarios)}
${[...groups].map((title) =>
  boxes(
    title,
    "strategies",
    strategies.filter(({ id }) => groupOf(id)?.title === title),
  ),
)}</form></details>`;
}

function boxes(
  title: string,
  name: string,
  items: readonly { readonly id: string; readonly about: string }[],
): Markup {
  return html`<fieldset><legend>${title}</legend>${items.map(
    ({ id, about }) =>
      html`<label><input type="checkbox" name="${name}" value="${id}"${usualIds.has(id) ? html` checked` : undefined}> <span>${id} <small>${about}</small></span></label>`,
  )}</fieldset>`;
}

/** Renders the part of the page that depends on the selected result. */
function resultPart({ token, shown, results }: WebView): Markup {
  const { id, report } = shown;
  const others = results.filter((one) => one.id !== id && one.report.results.length > 0);
  const file = (kind: string): Markup =>
    html`<a href="/api/results/${id}.${kind}?token=${token}" download="holdfast-bench-${id}.${kind}">Download ${kind.toUpperCase()}</a>`;
  return html`<p id="shown" data-id="${id}">Measured ${timeOf(report)} on ${counted(report.machine.cores, "core")} of ${report.machine.cpu}${id === PUBLISHED_ID ? ", and published with Holdfast" : undefined}.</p>
${reportBody(report)}
<section aria-labelledby="results"><h2 id="results">Results</h2>
<p class="row">This result: ${file("json")} ${file("html")}</p>
<p class="row"><label>Compare with <select><option value="">none</option>${others.map(
    (other) => html`<option value="${other.id}">${titleOf(other)}</option>`,
  )}</select></label> <label>or with a file <input type="file" accept=".json,application/json"></label></p>
<div id="comparison" class="report" role="status"></div>
<ul>${others.map((other) => html`<li><a href="/?token=${token}&amp;result=${other.id}">${titleOf(other)}</a></li>`)}</ul></section>`;
}

/** Describes a result in one line. */
function titleOf({ report }: StoredResult): string {
  const locks = [...new Set(report.results.map(({ strategy }) => strategy))];
  const scenarioIds = [...new Set(report.results.map(({ scenario }) => scenario))];
  return [
    timeOf(report),
    locks.length === 1 ? locks.join() : `${locks.length} strategies`,
    scenarioIds.length > SCENARIOS_MAX ? `${scenarioIds.length} scenarios` : scenarioIds.join(", "),
    ...(report.latency ? [`${report.latency.requestedMs} ms latency`] : []),
  ]
    .join(", ")
    .concat(report.complete ? "" : " (incomplete)");
}

function timeOf({ startedAt }: Report): string {
  if (startedAt === undefined) return "at an unknown time";
  const form = { dateStyle: "medium", timeStyle: "short" } as const;
  return new Date(startedAt).toLocaleString("en-GB", form);
}
