import type { Strategy } from "@holdfast/backends/bench/strategy";
import type { AgentHost } from "../agent/agent-host.ts";
import type { Params, Scenario } from "../scenario.ts";
import { noisyMetrics } from "./noise.ts";
import type { Control, Gap, Inability, Outcome, Result, ResultKey } from "./outcome.ts";
import { type Effort, type PlanItem, paramsOf } from "./plan.ts";
import { type Entrant, messageOf, type RunListener, runRounds } from "./rounds.ts";
import { ratios, summarise } from "./summary.ts";

interface VariantOptions {
  readonly host: AgentHost;
  readonly signal: AbortSignal;
  readonly listener: RunListener;
}

/** A strategy that takes part, with the knobs it is measured under. */
interface Row extends Entrant {
  readonly strategy: Strategy;
  readonly params: Params;
  readonly controlOf?: Row | undefined;
}

/** Measures one variant of one scenario over all strategies that it makes sense for. */
export async function measureVariant(
  item: PlanItem,
  effort: Effort,
  { host, signal, listener }: VariantOptions,
): Promise<Outcome> {
  const { scenario, variant, strategies } = item;
  const rows: Row[] = [];
  const cannot: Inability[] = [];
  const gaps: Gap[] = [];
  const open = async (strategy: Strategy, params: Params, controlOf?: Row): Promise<void> => {
    try {
      const probe = await scenario.open(host.stageOf(scenario, strategy, params));
      const entrant = { strategyId: strategy.id, probe, samples: [], failure: undefined };
      rows.push({ ...entrant, strategy, params, controlOf });
    } catch (error) {
      if (!signal.aborted) gaps.push(failureOf(item, { strategy, controlOf }, messageOf(error)));
    }
  };
  for (const strategy of strategies) {
    if (signal.aborted) break;
    const params = paramsOf(item, strategy);
    const why = obstacleTo(scenario, strategy, host);
    if (params === undefined) cannot.push(keyOf(item, strategy));
    else if (why === undefined) await open(strategy, params);
    else gaps.push({ ...keyOf(item, strategy), kind: "absent", why });
  }
  const twice = effort.rounds > 1 && !signal.aborted ? yardstickOf(scenario, rows) : undefined;
  if (twice !== undefined) await open(twice.strategy, twice.params, twice);
  const slices = rows.length * (effort.rounds + 1);
  if (slices > 0) listener.onVariant(scenario, variant, slices);
  await runRounds(rows, { ...effort, signal, listener });
  // An abort has ended the processes already.
  if (!signal.aborted) await host.end();
  const sound = rows.filter(({ failure, samples }) => !failure && samples.length > 0);
  const measured = sound.filter(({ controlOf }) => controlOf === undefined);
  return {
    results: measured.map((row) => resultOf(item, row, rows)),
    noise: sound.flatMap((row) => noiseIn(item, row)),
    cannot: [...cannot, ...measured.flatMap((row) => inabilityOf(item, row))],
    notMeasured: [
      ...gaps,
      ...rows.flatMap((row) => (row.failure ? [failureOf(item, row, row.failure)] : [])),
    ],
  };
}

function obstacleTo(
  scenario: Scenario,
  strategy: Strategy,
  { servers }: AgentHost,
): string | undefined {
  if (scenario.needsPosix && process.platform === "win32") return "not supported on Windows";
  return scenario.usesServer ? servers.missing(strategy, scenario) : undefined;
}

/** Whom to measure twice, where anything is compared: best a raw driver, or else the first. */
function yardstickOf({ metrics }: Scenario, rows: readonly Row[]): Row | undefined {
  if (rows.length < 2 || !metrics.some(({ compared }) => compared)) return undefined;
  const yardsticks = rows.filter(({ strategy }) => strategy.comparedWith.length === 0);
  return yardsticks.find(({ strategy }) => !strategy.waits) ?? yardsticks[0] ?? rows[0];
}

function keyOf({ scenario, variant }: PlanItem, { id }: Strategy): ResultKey {
  return { strategy: id, scenario: scenario.id, variant: variant.title };
}

function failureOf(
  item: PlanItem,
  { strategy, controlOf }: Pick<Row, "strategy" | "controlOf">,
  why: string,
): Gap {
  const asWhat = controlOf === undefined ? "" : "during the noise measurement: ";
  return { ...keyOf(item, strategy), kind: "failed", why: `${asWhat}${why}` };
}

function resultOf(item: PlanItem, row: Row, rows: readonly Row[]): Result {
  const { strategy, params, probe, samples } = row;
  const metrics = item.scenario.metrics.filter(({ needs }) => !needs || strategy.abilities[needs]);
  const measured = rows.filter((other) => !other.controlOf && other.samples.length > 0);
  const others = strategy.comparedWith.flatMap((id) =>
    measured.filter(({ strategyId }) => strategyId === id),
  );
  const summary = summarise(metrics, samples);
  const details = probe.details?.();
  return {
    ...{ ...keyOf(item, strategy), params, metrics: summary },
    ratios: Object.fromEntries(
      others.map((other) => [other.strategyId, ratios(metrics, samples, other.samples)]),
    ),
    values: Object.fromEntries(
      Object.keys(summary).map((id) => [id, samples.map((sample) => sample[id] ?? null)]),
    ),
    ...(details && { details }),
  };
}

function inabilityOf(item: PlanItem, { strategy }: Row): readonly Inability[] {
  const unable = item.scenario.metrics.filter(({ needs }) => needs && !strategy.abilities[needs]);
  return unable.length === 0
    ? []
    : [{ ...keyOf(item, strategy), metrics: unable.map(({ id }) => id) }];
}

function noiseIn(item: PlanItem, { strategy, samples, controlOf }: Row): readonly Control[] {
  const { metrics } = item.scenario;
  if (controlOf === undefined) return [];
  const own = ratios(metrics, controlOf.samples, samples);
  if (Object.keys(own).length === 0) return [];
  const tooNoisy = noisyMetrics(metrics, controlOf.samples, samples);
  return [{ ...keyOf(item, strategy), ratios: own, tooNoisy }];
}
