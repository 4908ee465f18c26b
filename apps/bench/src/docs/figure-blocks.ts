import { counted } from "@holdfast/command-line";
import {
  command,
  contention,
  distant,
  manyCallers,
  noLocalHandoff,
  oneCaller,
  onePerProcess,
  oneWaiter,
  onlyReaders,
  permits,
  readersAndWriters,
  severalNames,
  type Workload,
} from "../publish/workloads.ts";
import type { Report } from "../report/report.ts";
import {
  contentionTable,
  figureText,
  freeLockTable,
  peerTable,
  peerWinsTable,
  tableText,
  workloadTable,
} from "./figure-tables.ts";
import type { Blocks } from "./generated-blocks.ts";
import { isPeerFaster, type Matchup, matchupsOf } from "./matchups.ts";

/** The strategy that the README shows. */
const HEADLINE = "redis-ioredis";
const HANDOFFS = "switchesPerSecond";
const ACQUISITIONS = "acquisitionsPerSecond";

/** Every generated table and statement of the README and the benchmarks page, by block name. */
export function figureBlocks(report: Pick<Report, "results">): Blocks {
  const of = (metric: string, ...workloads: readonly Workload[]): readonly Matchup[] =>
    workloads.flatMap((workload) => matchupsOf(report, { workload, metric }));
  const lockTypes = [
    ...of(ACQUISITIONS, permits, distant(permits), distant(onlyReaders), readersAndWriters),
    ...of("setsPerSecond", severalNames, distant(severalNames)),
  ];
  const perProcess = of(HANDOFFS, onePerProcess);
  const reacquiring = of(ACQUISITIONS, {
    ...onePerProcess,
    label: "one caller per process, all acquisitions",
  });
  const all = [
    ...of("p50Us", oneCaller, distant(oneCaller)),
    ...of("cyclesPerSecond", manyCallers),
    ...of(HANDOFFS, contention, distant(contention)),
    ...perProcess,
    ...reacquiring,
    ...of("handoffP50Ms", oneWaiter),
    ...lockTypes,
  ];
  const strict = of(HANDOFFS, noLocalHandoff);
  const commandRows = of("runCpuMs", command).map(({ own }) => [
    own.strategy,
    ...["runMs", "runCpuMs", "nodeCpuMs"].map((metric) => figureText(own, metric)),
  ]);
  return {
    headline: headlineTable([
      ...of("p50Us", oneCaller, distant(oneCaller)),
      ...of("cyclesPerSecond", manyCallers),
      ...of(HANDOFFS, contention),
      // Other libraries have no such setting, so their usual results apply.
      ...strict.map((one) => ({
        ...one,
        peers: sameStrategy(of(HANDOFFS, contention), one.own)?.peers ?? [],
      })),
      ...of(HANDOFFS, distant(contention), onePerProcess),
    ]),
    tally: tallyText(all),
    oneCaller: freeLockTable(of("p50Us", oneCaller)),
    oneCallerDistant: freeLockTable(of("p50Us", distant(oneCaller))),
    manyCallers: freeLockTable(of("cyclesPerSecond", manyCallers)),
    contention: contentionTable(of(HANDOFFS, contention)),
    contentionDistant: contentionTable(of(HANDOFFS, distant(contention))),
    localHandoff: localHandoffTable(of(HANDOFFS, contention), strict, perProcess),
    onePerProcess: contentionTable(perProcess),
    reacquiring: peerTable(reacquiring.filter(({ peers }) => peers.length > 0)),
    oneWaiter: peerTable(of("handoffP50Ms", oneWaiter)),
    lockTypes: workloadTable(lockTypes),
    writers: writersTable(of(ACQUISITIONS, readersAndWriters)),
    peerWins: peerWinsTable(all),
    command: tableText(
      ["Strategy", "Wall time", "CPU time", "CPU time of `node -e 0`"],
      commandRows,
    ),
  };
}

function sameStrategy(
  matchups: readonly Matchup[],
  { strategy }: Matchup["own"],
): Matchup | undefined {
  return matchups.find(({ own }) => own.strategy === strategy);
}

function headlineTable(matchups: readonly Matchup[]): string {
  const rows = matchups
    .filter(({ own }) => own.strategy === HEADLINE)
    .map(({ workload, metric, own, peers: [peer] }) => [
      workload.label,
      figureText(own, metric),
      `${figureText(peer, metric)}${peer ? ` (${peer.strategy})` : ""}`,
    ]);
  return tableText(["On one Redis server", "Holdfast", "Fastest other library"], rows);
}

function tallyText(matchups: readonly Matchup[]): string {
  const compared = matchups.filter(({ peers }) => peers.length > 0);
  const lostCount = compared.filter(isPeerFaster).length;
  return `Across all backends, another library was faster in ${lostCount} of ${counted(compared.length, "comparison")}.`;
}

function localHandoffTable(
  usual: readonly Matchup[],
  strict: readonly Matchup[],
  perProcess: readonly Matchup[],
): string {
  const rows = usual.flatMap(({ own, peers: [peer] }) => {
    const [without, single] = [strict, perProcess].map(
      (matchups) => sameStrategy(matchups, own)?.own,
    );
    if (without === undefined) return [];
    const results = [own, without, peer];
    const share = leadShareText(results.map((result) => result?.metrics[HANDOFFS]?.median));
    const figures = results.map((result) => figureText(result, HANDOFFS));
    return [[own.strategy, ...figures, share, figureText(single, HANDOFFS)]];
  });
  const head = [
    "Strategy",
    "Default",
    "`localHandoffMax: 0`",
    "Fastest other library",
    "Share of the lead",
    "One caller per process",
  ];
  return tableText(head, rows);
}

/** The part of Holdfast's lead over a peer that disappears without local hand-off. */
function leadShareText([usual = 0, strict = 0, peer]: readonly (number | undefined)[]): string {
  if (peer === undefined) return "–";
  if (usual <= peer) return "no lead";
  if (strict <= peer) return "all";
  if (strict >= usual) return "none";
  return `${Math.round((100 * (usual - strict)) / (usual - peer))}%`;
}

function writersTable(matchups: readonly Matchup[]): string {
  const rows = matchups
    .flatMap(({ own, peers }) => [own, ...peers])
    .map((result) => [
      result.strategy,
      ...[ACQUISITIONS, "writesPerSecond", "writerWaitMaxMs"].map((id) => figureText(result, id)),
    ]);
  return tableText(["Strategy", "Reads", "Writes", "Longest wait of a writer"], rows);
}
