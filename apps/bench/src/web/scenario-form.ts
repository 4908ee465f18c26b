import { strategies } from "@holdfast/backends/bench/strategies";
import { html, type Markup } from "@holdfast/command-line/markup";
import { ScenarioUserServers } from "../harness/servers/scenario-user-servers.ts";
import type { ServerUrl } from "../harness/servers/server-url.ts";
import { groupOf } from "../report/sections/backend-group.ts";
import { familyOf } from "../report/sections/family.ts";
import { scenarios } from "../scenarios/all.ts";
import { QUICK_ROUNDS, quickStrategies } from "../scenarios/plans/quick.ts";
import { checkboxes } from "./checkboxes.ts";
import { fieldsOf, runFields } from "./fields.ts";

/** The default selection. It omits raw drivers, which are baselines rather than usable locks. */
const usualStrategies = quickStrategies(strategies).filter(({ id }) => familyOf(id) !== "raw");
const usualScenarios = scenarios.filter(({ variants }) => variants.some(({ quick }) => quick));
const usualIds = new Set([...usualStrategies, ...usualScenarios].map(({ id }) => id));

/** Renders the folded form for the scenarios. With `urls`, it offers only what can run on those servers. */
export function scenarioForm(urls: readonly ServerUrl[]): Markup {
  const given = urls.length > 0 ? new ScenarioUserServers(urls) : undefined;
  const usableStrategies = strategies.filter((strategy) => !given?.missing(strategy));
  const usableScenarios = scenarios.filter(({ destructive }) => !(given && destructive));
  const groups = Map.groupBy(usableStrategies, ({ id }) => groupOf(id)?.title ?? "");
  return html`<details id="choose"><summary>Scenarios: free locks, contention, crashes and more</summary>
<form id="choices" autocomplete="off">
${given && html`<p>The scenarios ignore the selection of backends above, and can use ${given.note.urls.join(", ")}. Each strategy uses only the first servers of its backend.</p>`}
<p class="row"><button id="start-scenarios" class="start">Run the scenarios</button> <small id="length" role="status"></small></p>
<p class="row"><button type="reset">Defaults</button> <button type="button" value="all">Select all</button> <button type="button" value="">Select none</button></p>
${fieldsOf(runFields(!given, QUICK_ROUNDS))}
<p><small>Latency is added to every round trip between a client and a server. Strategies without a server are then skipped.</small></p>
<p><label><input type="checkbox" name="watch"> <span>Monitor locks <small>Shows holders, waiters and tokens during the run. The overhead distorts the results.</small></span></label></p>
${boxes("Scenarios", "scenarios", usableScenarios)}
${Array.from(groups, ([title, members]) => boxes(title, "strategies", members))}</form></details>`;
}

function boxes(
  title: string,
  name: string,
  items: readonly { readonly id: string; readonly about: string }[],
): Markup {
  const choices = items.map(({ id, about }) => ({
    id,
    title: id,
    about,
    isDefault: usualIds.has(id),
  }));
  return checkboxes(title, name, choices);
}
