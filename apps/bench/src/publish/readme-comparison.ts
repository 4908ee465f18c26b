import { counted, markdownTable } from "@holdfast/command-line";
import { medianOf } from "../harness/figures/spread.ts";
import { libraryOf } from "../harness/library.ts";
import { oneCaller, severalNames } from "../scenarios/plans/named-variants.ts";
import { UNFENCED } from "../workload/candidate.ts";
import { waitText } from "../workload/conclusion.ts";
import { BY_TITLE } from "../workload/naming.ts";
import { isClose, isLevel, RANKED_FIGURE } from "../workload/ranking.ts";
import type { WaitMs, WorkloadResult, WorkloadRow } from "../workload/workload-result.ts";
import { HEADLINE, UNFLUSHED } from "./headline.ts";
import { isRate, type Matchup, type Measure, matchupsOf, ratioOf } from "./matchups.ts";
import { type Figures, noiseOf } from "./noise-mark.ts";
import { ownIdsOf, rivalsOn, titleOf, withCode } from "./workload-blocks.ts";

/** The order of the table. Any other measured backend follows. */
const FIRST_IDS = ["redis", "redlock", "redlock-one-down", "postgres", UNFENCED, "postgres-table"];

const FREE_LOCK = { namedVariant: oneCaller, metric: "p50Us" };
const SEVERAL_NAMES = { namedVariant: severalNames, metric: "setsPerSecond" };

/** The README's figures. The results decide every verdict, so the text stays true whichever library wins. */
export function readmeComparison(
  workload: WorkloadResult,
  scenarios: Figures,
  hosted?: WorkloadResult,
): string {
  const hostedWaits = hosted ? hostedTexts(hosted, workload) : [];
  const waits = [leadText(workload), waitTable(workload), ...hostedWaits];
  return [...waits, ...costTexts(scenarios), ...advisoryTexts(scenarios)].join("\n\n");
}

function hostedTexts(result: WorkloadResult, local: WorkloadResult): readonly string[] {
  const commitsMs = result.commits?.times.flatMap(({ measuredMs }) => measuredMs ?? []) ?? [];
  const times = `a round trip of ${result.latency?.measuredMs.toFixed(1)} ms and a commit of ${medianOf(commitsMs).toFixed(1)} ms`;
  const machine = result.machine.cpu === local.machine.cpu ? "" : ", measured on another machine";
  return [
    `The same load on a simulated hosted server, with ${times}${machine}:`,
    waitTable(result),
  ];
}

function leadText({ settings: { rate, holdMs, hot }, ideal }: WorkloadResult): string {
  return (
    `At ${counted(rate, "request")} per second, with holds of ${holdMs} ms and ${counted(hot, "busy name")}, ` +
    `even a fair lock with no overhead would have a p99 wait of ${timeText(ideal?.p99Ms ?? null)}.`
  );
}

function waitTable(result: WorkloadResult): string {
  const ids = new Set([...FIRST_IDS, ...ownIdsOf(result)]);
  const rows = [...ids].flatMap((id) => {
    const rivals = rivalsOn(result, id);
    if (rivals === undefined) return [];
    const { own, peers } = rivals;
    return [[BY_TITLE.backend(id), timeText(own.p99Ms), bestPeerText(own, peers)]];
  });
  const rival = `Best other library; verdict by ${RANKED_FIGURE}`;
  return markdownTable(["p99 wait", "Holdfast, with defaults", rival], rows);
}

function bestPeerText(own: WorkloadRow, peers: readonly WorkloadRow[]): string {
  if (peers.length === 0) return "–";
  const [best] = peers
    .filter(({ p99Ms }) => p99Ms !== null)
    .sort((a, b) => Number(a.p99Ms) - Number(b.p99Ms));
  if (best === undefined) return timeText(null);
  const text = `${timeText(best.p99Ms)}, ${titleOf(best)}`;
  if (!isLevel(own, best)) return `${text}; faster`;
  if (!isLevel(best, own)) return `${text}; slower`;
  return `${text}; ${isClose(own, best) ? "no clear difference" : "the rounds vary too much to rank"}`;
}

function timeText(waitMs: WaitMs): string {
  if (waitMs === null) return "requests failed";
  return waitMs < 10 ? waitText(waitMs) : `${Math.round(waitMs).toLocaleString("en-US")} ms`;
}

function costTexts(report: Figures): readonly string[] {
  const free = timeRatio(report, FREE_LOCK);
  if (free === undefined) return [];
  const several = timeRatio(report, SEVERAL_NAMES);
  const rest = several
    ? ` Locking 20 names takes ${several.text} as long as with ${several.rival}.`
    : "";
  return [
    `On Redis over loopback, a free lock takes ${free.text} as long as with the fastest other library, or ${differenceText(free.matchup)}.${rest}`,
  ];
}

function advisoryTexts(report: Figures): readonly string[] {
  const [usual, unflushed] = ["postgres", UNFLUSHED].map((id) => timeRatio(report, FREE_LOCK, id));
  if (usual === undefined || unflushed === undefined) return [];
  return [
    "A free advisory lock costs one commit, so its time depends on the server's disk. " +
      `On the measured machine, it takes ${usual.text} as long as with ${usual.rival}, or ${unflushed.text} with [\`flushEachToken: false\`](docs/internals/postgres.md#faster-tokens).`,
  ];
}

/** The difference between the median times, which are in microseconds. */
function differenceText({ own, peers, metric }: Matchup): string {
  const extraUs = Number(own.metrics[metric]?.median) - Number(peers[0]?.metrics[metric]?.median);
  const differenceMs = Number((Math.abs(extraUs) / 1_000).toPrecision(1));
  return `about ${differenceMs} ms ${extraUs < 0 ? "less" : "more"}`;
}

/** Holdfast's time over that of the fastest other library. Omitting a noisy ratio could hide a loss, so it is called rough. */
function timeRatio(
  report: Figures,
  measure: Measure,
  strategyId = HEADLINE,
): { readonly matchup: Matchup; readonly text: string; readonly rival: string } | undefined {
  const matchup = matchupsOf(report, measure).find(({ own }) => own.strategy === strategyId);
  const peer = matchup?.peers[0];
  if (matchup === undefined || peer === undefined) return undefined;
  const ratio = ratioOf(matchup, peer);
  if (ratio === undefined) return undefined;
  const value = isRate(measure) ? 1 / ratio.median : ratio.median;
  const about = noiseOf(report, measure.namedVariant).length > 0 ? "roughly " : "";
  return {
    matchup,
    text: `${about}${value.toFixed(1)} times`,
    rival: withCode(libraryOf(peer.strategy).title),
  };
}
