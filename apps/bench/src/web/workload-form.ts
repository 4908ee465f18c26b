import { UsageError } from "@holdfast/command-line";
import { html, type Markup } from "@holdfast/command-line/markup";
import { WORKLOAD_DEFAULTS } from "../workload/workload-settings.ts";
import { backendChoices, type GivenBackends } from "./backend-choices.ts";
import { checkboxes } from "./checkboxes.ts";

/** A number that the form passes to a flag. The command line's parser checks its range. */
interface Field {
  readonly flag: string;
  readonly label: string;
  readonly unit?: "ms";
  /** The default, or a word for what an empty field means. */
  readonly usual: number | string;
}

const LOAD: readonly Field[] = [
  { flag: "rate", label: "Requests per second", usual: WORKLOAD_DEFAULTS.rate },
  { flag: "hold", label: "Hold time", unit: "ms", usual: WORKLOAD_DEFAULTS.holdMs },
  { flag: "hold-p99", label: "p99 of the holds", unit: "ms", usual: "equal" },
  { flag: "processes", label: "Client processes", usual: WORKLOAD_DEFAULTS.processes },
  { flag: "names", label: "Lock names", usual: WORKLOAD_DEFAULTS.names },
  { flag: "hot", label: "Hot names", usual: WORKLOAD_DEFAULTS.hot },
  { flag: "hot-percent", label: "Hot names’ share (%)", usual: WORKLOAD_DEFAULTS.hotPercent },
  { flag: "p99", label: "Target p99 wait", unit: "ms", usual: "none" },
];
const RUN: readonly Field[] = [
  { flag: "latency", label: "Added latency", unit: "ms", usual: "none" },
  { flag: "rounds", label: "Rounds", usual: "automatic" },
  { flag: "seconds", label: "Seconds per slice", usual: "automatic" },
];

/** Renders the form. Each field shows its flag, because error messages name flags. */
export function workloadForm(given: GivenBackends["backends"]): Markup {
  const choices = backendChoices(given);
  const backends = choices.filter(({ isVariant }) => !isVariant);
  const variants = choices.filter(({ isVariant }) => isVariant);
  // Other libraries cannot use a backend of --config.
  const offersPeers = given.length === 0 || given.some(({ source }) => "url" in source);
  return html`<form id="workload" aria-label="Your workload" autocomplete="off">
<div class="fields">${LOAD.map(fieldOf)}</div>
${checkboxes("Backends", "backends", backends)}
${variants.length === 0 ? undefined : html`<details><summary>Variants: other drivers, settings and a server down</summary>${checkboxes("Variants", "backends", variants)}</details>`}
<details><summary>${offersPeers ? "Other libraries, latency" : "Latency"} and duration</summary>
${offersPeers ? html`<label><input type="checkbox" name="peers"> <span>Include other libraries</span></label>` : undefined}
<div class="fields">${RUN.map(fieldOf)}</div></details></form>`;
}

function fieldOf({ flag, label, unit, usual }: Field): Markup {
  const value = typeof usual === "number" ? usual : "";
  return html`<label><span>${label}${unit && ` (${unit})`}</span> <input type="number" name="${flag}" min="0" step="any" value="${value}" placeholder="${usual}"> <small>--${flag}</small></label>`;
}

/** Converts the form's values to flags. Only numbers pass, so a page cannot name a server or a configuration file. */
export function workloadFlags(values: Readonly<Record<string, unknown>>): readonly string[] {
  const numbers = [...LOAD, ...RUN].flatMap(({ flag, unit = "", usual }) => {
    const value = values[flag];
    // Unlike the flag, the default number of hot names is valid with fewer names.
    if (value === undefined || (flag === "hot" && value === usual)) return [];
    if (typeof value !== "number") throw new UsageError(`--${flag} takes a number`);
    return [`--${flag}=${value}${unit}`];
  });
  return ["--workload", ...numbers, ...(values["peers"] === true ? ["--peers"] : [])];
}
