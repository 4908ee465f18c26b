import { html, type Markup } from "@holdfast/command-line/markup";
import type { ServerUrl } from "../harness/servers/server-url.ts";
import type { GivenBackends } from "./backend-choices.ts";
import { type ResultView, resultPart } from "./result-part.ts";
import { resultsVersionOf } from "./run-view.ts";
import { scenarioForm } from "./scenario-form.ts";
import { workloadForm } from "./workload-form.ts";

export interface WebView extends ResultView {
  /** The backends that the server's command line names. */
  readonly backends: GivenBackends["backends"];
  /** The user's servers for the scenarios. Undefined if the scenarios cannot run on `backends`. */
  readonly scenarioUrls: readonly ServerUrl[] | undefined;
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
<p>Describe your service’s load, and see how long it waits for a lock on each backend.</p>
<p id="connection" role="status"></p></header>
<main>
<section aria-label="Measure here">
${workloadForm(view.backends)}
<p id="servers">${serversOf(view)}</p>
<p class="row"><button form="workload" id="start" class="start">Measure this workload</button> <button id="stop" type="button" hidden>Stop</button>
<small id="workload-length" role="status"></small></p>
<p id="problem" role="alert"></p>
<div id="live" tabindex="-1"></div>
${view.scenarioUrls && scenarioForm(view.scenarioUrls)}
</section>
<div id="result" data-version="${resultsVersionOf(view.run)}">${resultPart(view)}</div>
</main>
<noscript>Enable JavaScript to run the benchmark from this page.</noscript>
</body>
</html>
`}`;
}

function serversOf({ backends }: WebView): Markup {
  if (backends.length === 0) {
    return html`<small>The benchmark starts its own servers. To measure yours, restart it with <code>--url</code>, or with <code>--config</code> and <code>--backend</code>.</small>`;
  }
  return html`The load goes to your own servers, for each backend that you select.`;
}
