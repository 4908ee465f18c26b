import { libraryOf } from "../harness/library.ts";
import { figureText } from "../report/sections/figure-text.ts";
import {
  contention,
  distant,
  manyCallers,
  oneCaller,
  onePerProcess,
  severalNames,
} from "../scenarios/plans/named-variants.ts";
import { isClose, isLevel, waitText } from "../workload/conclusion.ts";
import type { WaitMs, WorkloadResult, WorkloadRow } from "../workload/workload-result.ts";
import { HEADLINE } from "./headline.ts";
import { matchupsOf, winnerOf } from "./matchups.ts";
import { type Figures, noiseOf } from "./noise-mark.ts";
import { HEADLINE_GROUP, rivalsOn, titleOf } from "./workload-blocks.ts";

/** The p99 waits that follow the one on Redis, by backend. A backend without rows is omitted. */
const OTHER_BACKENDS = {
  redlock: "on Redlock",
  "redlock-one-down": "with one of its three servers down",
  postgres: "on PostgreSQL advisory locks",
  "postgres-table": "on a PostgreSQL table",
};

const CASES = [
  { title: "a free lock", namedVariant: oneCaller, metric: "p50Us" },
  { title: "a free lock over a network", namedVariant: distant(oneCaller), metric: "p50Us" },
  { title: "64 concurrent free locks", namedVariant: manyCallers, metric: "cyclesPerSecond" },
  { title: "20 names at once", namedVariant: severalNames, metric: "setsPerSecond" },
  {
    title: "one caller per process, where others let the releasing process retake the lock",
    namedVariant: onePerProcess,
    metric: "acquisitionsPerSecond",
  },
  {
    title: "64 callers on one lock over a network, where callers in one process pass it on",
    namedVariant: distant(contention),
    metric: "acquisitionsPerSecond",
  },
];
const VERDICTS = { peer: "Slower", unclear: "Level", own: "Faster" };

/** The README's figures. The results decide every verdict, so the text stays true whichever library wins. */
export function readmeComparison(workload: WorkloadResult, scenarios: Figures): string {
  const items = [...waitItems(workload), ...scenarioItems(scenarios)];
  return [leadText(workload), items.map((item) => `- ${item}`).join("\n")].join("\n\n");
}

function leadText(result: WorkloadResult): string {
  const rivals = rivalsOn(result, HEADLINE_GROUP);
  if (rivals === undefined) throw new Error(`the workload has no row ${HEADLINE_GROUP}`);
  const { own, peers } = rivals;
  const countOf = (rows: readonly WorkloadRow[]) =>
    new Set(rows.map(({ id }) => libraryOf(id).name)).size;
  const faster = peers.filter((peer) => !isLevel(own, peer));
  const notSlower = peers.filter((peer) => isLevel(peer, own));
  const fasterCount = countOf(faster);
  const rankedCount = countOf([...faster, ...notSlower.filter((peer) => isClose(peer, own))]);
  const levelCount = rankedCount - fasterCount;
  const unrankedCount = countOf(notSlower) - rankedCount;
  const are = (count: number) => `${count || "none"} ${count > 1 ? "are" : "is"}`;
  return [
    `Under a service's load on one Redis server, Holdfast's p99 wait is ${timeText(own.p99Ms)} without tuning, and an ideal lock's is ${timeText(result.ideal?.p99Ms ?? null)}.`,
    `Of ${countOf(peers)} other libraries with their best settings, ${are(levelCount)} level with it and ${are(fasterCount)} clearly faster.`,
    ...(unrankedCount > 0 ? [`The rounds vary too much to rank ${unrankedCount} of them.`] : []),
    "Compared with the fastest other library:",
  ].join("\n");
}

function waitItems(result: WorkloadResult): readonly string[] {
  const against = (backend: string, wait: "p50Ms" | "p99Ms"): readonly string[] => {
    const rivals = rivalsOn(result, backend);
    if (rivals === undefined || rivals.peers.length === 0) return [];
    const [best] = rivals.peers
      .filter((peer) => peer[wait] !== null)
      .sort((a, b) => Number(a[wait]) - Number(b[wait]));
    const other = best
      ? ` against ${timeText(best[wait])} for ${titleOf(best)}`
      : ", while requests fail in every other library";
    return [`${timeText(rivals.own[wait])}${other}`];
  };
  const tails = Object.entries(OTHER_BACKENDS).flatMap(([id, place]) =>
    against(id, "p99Ms").map((text) => `${place}, ${text}`),
  );
  return [
    ...against(HEADLINE_GROUP, "p50Ms").map((text) => `**Median wait on Redis:** ${text}.`),
    ...(tails.length === 0 ? [] : [`**p99 wait:** ${tails.join(";\n  ")}.`]),
  ];
}

function timeText(waitMs: WaitMs): string {
  return waitMs === null ? "unbounded (requests failed)" : waitText(waitMs);
}

/** A noisy case is shown as approximate, because omitting it could hide a loss. */
function scenarioItems(report: Figures): readonly string[] {
  const cases = CASES.flatMap(({ title, ...measure }) => {
    const matchup = matchupsOf(report, measure).find(({ own }) => own.strategy === HEADLINE);
    const [peer] = matchup?.peers ?? [];
    if (matchup === undefined || peer === undefined) return [];
    const pair = [matchup.own, peer];
    const figures = pair
      .map((result) => figureText(result, measure.metric, pair))
      .join(" against ");
    const about = noiseOf(report, measure.namedVariant).length > 0 ? "roughly " : "";
    return { winner: winnerOf(matchup), text: `${title} (${about}${figures})` };
  });
  return Object.entries(VERDICTS).flatMap(([key, verdict]) => {
    const texts = cases.filter(({ winner }) => winner === key).map(({ text }) => text);
    return texts.length === 0 ? [] : `**${verdict} on Redis:** ${texts.join(";\n  ")}.`;
  });
}
