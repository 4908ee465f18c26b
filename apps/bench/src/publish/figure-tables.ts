import { markdownTable } from "@holdfast/command-line";
import type { Result } from "../harness/figures/outcome.ts";
import { figureText, ratioFigureText } from "../report/sections/figure-text.ts";
import { isTooShort } from "../report/sections/findings.ts";
import { type Matchup, ratioOf, winnerOf } from "./matchups.ts";

const NONE = "–";
const PEER_HEAD = ["Fastest other library", "Its result", "Holdfast ÷ library"];

/** Holdfast beside the raw driver and the fastest other library. */
export function freeLockTable(matchups: readonly Matchup[]): string {
  const rows = matchups.map((one) => [
    one.own.strategy,
    figureText(one.own, one.metric),
    figureText(one.own, "commandsPerCycle"),
    ratioText(one, one.raw),
    ...peerCells(one),
  ]);
  return tableText(["Strategy", "Holdfast", "Commands", "Holdfast ÷ raw", ...PEER_HEAD], rows);
}

/** Holdfast beside the fastest other library, with the fairness of both. */
export function contentionTable(matchups: readonly Matchup[]): string {
  const rows = matchups.map((one) => [
    one.own.strategy,
    figureText(one.own, one.metric),
    fairnessText(one.own),
    ...peerCells(one),
    fairnessText(one.peers[0]),
  ]);
  return tableText(["Strategy", "Holdfast", "Fairness", ...PEER_HEAD, "Its fairness"], rows);
}

/** Holdfast beside the fastest other library. */
export function peerTable(matchups: readonly Matchup[]): string {
  const rows = matchups.map((one) => [
    one.own.strategy,
    figureText(one.own, one.metric),
    ...peerCells(one),
  ]);
  return tableText(["Strategy", "Holdfast", ...PEER_HEAD], rows);
}

/** A row for each variant and each library that was measured in it. */
export function variantTable(matchups: readonly Matchup[]): string {
  const rows = matchups.flatMap((one) =>
    one.peers.map((peer, index) => [
      ...(index === 0 ? [one.label, figureText(one.own, one.metric)] : ["", ""]),
      ...peerCells(one, peer),
    ]),
  );
  return tableText(["Workload", "Holdfast", "Other library", ...PEER_HEAD.slice(1)], rows);
}

/** The matchups that Holdfast loses. */
export function peerWinsTable(matchups: readonly Matchup[]): string {
  const rows = matchups
    .filter((one) => winnerOf(one) === "peer")
    .map((one) => [
      `${one.own.strategy}: ${one.label}`,
      figureText(one.own, one.metric),
      ...peerCells(one),
    ]);
  if (rows.length === 0) return "No other library was clearly faster in this run.";
  return tableText(["Strategy and workload", "Holdfast", ...PEER_HEAD], rows);
}

export function tableText(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return rows.length === 0 ? "Not measured in this run." : markdownTable(head, rows);
}

function fairnessText(result: Result | undefined): string {
  return result && isTooShort(result.metrics) ? "slice too short" : figureText(result, "jain");
}

function peerCells(matchup: Matchup, peer = matchup.peers[0]): readonly string[] {
  return [peer?.strategy ?? NONE, figureText(peer, matchup.metric), ratioText(matchup, peer)];
}

function ratioText(matchup: Matchup, other: Result | undefined): string {
  // The ratio would come only from the few rounds in which the other side made progress.
  if (other?.metrics[matchup.metric]?.median === 0) return NONE;
  const ratio = ratioOf(matchup, other);
  return ratio === undefined ? NONE : ratioFigureText(ratio);
}
