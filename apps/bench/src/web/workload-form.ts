import { html, type Markup } from "@holdfast/command-line/markup";
import { WORKLOAD_DEFAULTS } from "../workload/workload-settings.ts";
import { backendChoices, type GivenBackends } from "./backend-choices.ts";
import { checkboxes } from "./checkboxes.ts";
import { type Field, fieldFlags, fieldsOf, runFields } from "./fields.ts";

const LOAD: readonly Field[] = [
  { flag: "rate", label: "Requests per second", usual: WORKLOAD_DEFAULTS.rate },
  { flag: "hold", label: "Hold time", isTime: true, usual: WORKLOAD_DEFAULTS.holdMs },
  { flag: "hold-p99", label: "p99 of the holds", isTime: true, usual: "equal" },
  { flag: "processes", label: "Client processes", usual: WORKLOAD_DEFAULTS.processes },
  { flag: "names", label: "Lock names", usual: WORKLOAD_DEFAULTS.names },
  { flag: "hot", label: "Hot names", usual: WORKLOAD_DEFAULTS.hot },
  { flag: "hot-percent", label: "Hot names’ share (%)", usual: WORKLOAD_DEFAULTS.hotPercent },
  { flag: "p99", label: "Target p99 wait", isTime: true, usual: "none" },
];

/** Renders the form. */
export function workloadForm(given: GivenBackends["backends"]): Markup {
  const choices = backendChoices(given);
  const backends = choices.filter(({ isVariant }) => !isVariant);
  const variants = choices.filter(({ isVariant }) => isVariant);
  // Other libraries cannot use a backend of --config.
  const offersPeers = given.length === 0 || given.some(({ source }) => "url" in source);
  return html`<form id="workload" aria-label="Your workload" autocomplete="off">
${fieldsOf(LOAD)}
${checkboxes("Backends", "backends", backends)}
${variants.length === 0 ? undefined : html`<details><summary>Variants: other drivers, settings and a server down</summary>${checkboxes("Variants", "backends", variants)}</details>`}
<details><summary>${offersPeers ? "Other libraries, latency" : "Latency"}${given.length === 0 ? ", commit time" : undefined} and duration</summary>
${offersPeers ? html`<label><input type="checkbox" name="peers"> <span>Include other libraries</span></label>` : undefined}
${fieldsOf(runFields(given.length === 0))}</details></form>`;
}

export function workloadFlags(values: Readonly<Record<string, unknown>>): readonly string[] {
  const numbers = fieldFlags([...LOAD, ...runFields()], values);
  return ["--workload", ...numbers, ...(values["peers"] === true ? ["--peers"] : [])];
}
