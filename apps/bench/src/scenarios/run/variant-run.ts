import type { Strategy } from "@holdfast/backends/bench/strategy";
import { noisyMetrics } from "../../harness/figures/noise.ts";
import type {
  Control,
  Gap,
  Outcome,
  Result,
  ResultKey,
  Unsupported,
} from "../../harness/figures/outcome.ts";
import { ratios, summarise } from "../../harness/figures/summary.ts";
import { type PlanItem, paramsOf } from "../../harness/rounds/plan.ts";
import {
  messageOf,
  type Participant,
  type RunListener,
  runRounds,
} from "../../harness/rounds/rounds.ts";
import type { TimedEffort } from "../../harness/rounds/time-budget.ts";
import type { Params, Probe, Scenario } from "../../harness/scenario.ts";
import { inLanes } from "../building-blocks/in-lanes.ts";
import { variantLabel } from "../plans/labels.ts";
import type { AgentHost } from "./agent-host.ts";

/** The number of strategies that start and warm up at once. A third one uses the time in which the others wait. */
const LANE_COUNT = 3;
const IN_CONTROL = "during the noise measurement: ";

interface VariantOptions {
  readonly host: AgentHost;
  readonly signal: AbortSignal;
  readonly listener: RunListener;
}

/** A strategy to measure, and its parameters. The control is a second entry of the same strategy. */
interface Entry {
  readonly strategy: Strategy;
  readonly params: Params;
  readonly isControl: boolean;
}

type Row = Entry & Participant;

/** Measures one variant of a scenario for all applicable strategies. The caller ends the processes. */
export async function measureVariant(
  item: PlanItem,
  effort: TimedEffort,
  { host, signal, listener }: VariantOptions,
): Promise<Outcome> {
  const { scenario, variant, strategies } = item;
  const entries: Entry[] = [];
  const cannot: Unsupported[] = [];
  const gaps: Gap[] = [];
  for (const strategy of strategies) {
    const params = paramsOf(item, strategy);
    const why = unavailableReason(scenario, strategy, host);
    if (params === undefined) cannot.push(keyOf(item, strategy));
    else if (why === undefined) entries.push({ strategy, params, isControl: false });
    else gaps.push({ ...keyOf(item, strategy), kind: "absent", why });
  }
  const twice = effort.rounds > 1 && !effort.isTimeOnly ? controlFor(scenario, entries) : undefined;
  // The control starts beside its twin, so that both warm up under the same load.
  if (twice) entries.splice(entries.indexOf(twice) + 1, 0, { ...twice, isControl: true });
  const probes = new Map<Entry, Probe>();
  const open = async (entry: Entry): Promise<void> => {
    if (signal.aborted) return;
    const { strategy, params } = entry;
    try {
      probes.set(entry, await scenario.open(host.stageOf(scenario, strategy, { params, effort })));
    } catch (error) {
      if (!signal.aborted) gaps.push(failureOf(item, entry, messageOf(error)));
    }
  };
  // Scenarios without servers may build packages while they open, which must not overlap.
  await host.unpinned(() => inLanes(entries, scenario.usesServer ? LANE_COUNT : 1, open));
  const rows = entries.flatMap((entry): Row | [] => {
    const probe = probes.get(entry);
    const { id: strategyId, backend: group } = entry.strategy;
    return probe ? { ...entry, strategyId, group, probe, samples: [], failure: undefined } : [];
  });
  const slices = rows.length * (effort.rounds + 1);
  const title = variantLabel(
    variant.title,
    rows.map(({ strategyId }) => strategyId),
  );
  if (slices > 0) listener.onVariant(scenario, { ...variant, title }, slices);
  await runRounds(rows, { ...effort, signal, listener });
  for (const row of rows) if (row.failure) gaps.push(failureOf(item, row, row.failure));
  const successful = rows.filter(({ failure, samples }) => !failure && samples.length > 0);
  const measured = successful.filter(({ isControl }) => !isControl);
  return {
    results: measured.map((row) => resultOf(item, row, rows)),
    noise: noiseIn(item, successful),
    cannot: [...cannot, ...measured.flatMap((row) => unsupportedOf(item, row))],
    // If a strategy fails, the failure of its control adds nothing.
    notMeasured: gaps.filter(
      (gap) =>
        !gap.why.startsWith(IN_CONTROL) ||
        measured.some(({ strategyId }) => strategyId === gap.strategy),
    ),
  };
}

function unavailableReason(
  scenario: Scenario,
  strategy: Strategy,
  { servers }: AgentHost,
): string | undefined {
  if (scenario.needsPosix && process.platform === "win32") return "not supported on Windows";
  return scenario.usesServer ? servers.missing(strategy, scenario) : undefined;
}

/**
 * Picks the strategy to measure twice as the noise control: a raw driver, or else Holdfast. The figures of a library that
 * retries at random times vary even on an idle machine.
 */
function controlFor({ metrics }: Scenario, entries: readonly Entry[]): Entry | undefined {
  if (entries.length < 2 || !metrics.some(({ compared }) => compared)) return undefined;
  const own = entries.filter(({ strategy }) => !strategy.isPeer);
  return own.find(({ strategy }) => !strategy.waits) ?? own[0] ?? entries[0];
}

function keyOf({ scenario, variant }: PlanItem, { id }: Strategy): ResultKey {
  return { strategy: id, scenario: scenario.id, variant: variant.title };
}

function failureOf(item: PlanItem, { strategy, isControl }: Entry, why: string): Gap {
  const prefix = isControl ? IN_CONTROL : "";
  return { ...keyOf(item, strategy), kind: "failed", why: `${prefix}${why}` };
}

function resultOf(item: PlanItem, row: Row, rows: readonly Row[]): Result {
  const { strategy, params, probe, samples } = row;
  const metrics = item.scenario.metrics.filter(({ needs }) => !needs || strategy.abilities[needs]);
  const measured = rows.filter((other) => !other.isControl && other.samples.length > 0);
  const others = strategy.comparedWith.flatMap((id) =>
    measured.filter(({ strategyId }) => strategyId === id),
  );
  const summary = summarise(metrics, samples);
  return {
    ...keyOf(item, strategy),
    params,
    metrics: summary,
    ratios: Object.fromEntries(
      others.map((other) => [other.strategyId, ratios(metrics, samples, other.samples)]),
    ),
    values: Object.fromEntries(
      Object.keys(summary).map((id) => [id, samples.map((sample) => sample[id] ?? null)]),
    ),
    ...(probe.details && { details: probe.details }),
  };
}

function unsupportedOf(item: PlanItem, { strategy }: Row): readonly Unsupported[] {
  const unable = item.scenario.metrics.filter(({ needs }) => needs && !strategy.abilities[needs]);
  return unable.length === 0
    ? []
    : [{ ...keyOf(item, strategy), metrics: unable.map(({ id }) => id) }];
}

function noiseIn(item: PlanItem, rows: readonly Row[]): readonly Control[] {
  const { metrics } = item.scenario;
  const control = rows.find(({ isControl }) => isControl);
  const twin = rows.find((row) => row !== control && row.strategy === control?.strategy);
  if (control === undefined || twin === undefined) return [];
  const own = ratios(metrics, twin.samples, control.samples);
  if (Object.keys(own).length === 0) return [];
  const tooNoisy = noisyMetrics(metrics, twin.samples, control.samples);
  return [{ ...keyOf(item, twin.strategy), ratios: own, tooNoisy }];
}
