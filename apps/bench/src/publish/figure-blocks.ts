import { figureText, ratioFigureText } from "../report/sections/figure-text.ts";
import {
  command,
  contention,
  distant,
  manyCallers,
  type NamedVariant,
  noLocalHandoff,
  oneCaller,
  onePerProcess,
  oneWaiter,
  onlyReaders,
  permits,
  pollingCosts,
  readersAndWriters,
  severalNames,
} from "../scenarios/plans/named-variants.ts";
import {
  contentionTable,
  freeLockTable,
  peerTable,
  peerWinsTable,
  tableText,
  variantTable,
} from "./figure-tables.ts";
import type { Blocks } from "./generated-blocks.ts";
import { HEADLINE } from "./headline.ts";
import { type Matchup, matchupsOf } from "./matchups.ts";
import { type Figures, withNoiseMark } from "./noise-mark.ts";

const NEW_HOLDERS = "switchesPerSecond";
const ACQUISITIONS = "acquisitionsPerSecond";

/** Every generated table and statement of the benchmarks page, by block name. */
export function figureBlocks(report: Figures): Blocks {
  const of = (metric: string, ...variants: readonly NamedVariant[]): readonly Matchup[] =>
    variants.flatMap((namedVariant) => matchupsOf(report, { namedVariant, metric }));
  const lockTypes = [
    ...of(ACQUISITIONS, permits, distant(permits), distant(onlyReaders), readersAndWriters),
    ...of("setsPerSecond", severalNames, distant(severalNames)),
  ];
  const perProcess = of(NEW_HOLDERS, onePerProcess);
  const reacquiring = of(ACQUISITIONS, {
    ...onePerProcess,
    label: "one caller per process, all acquisitions",
  });
  const all = [
    ...of("p50Us", oneCaller, distant(oneCaller)),
    ...of("cyclesPerSecond", manyCallers),
    ...of(NEW_HOLDERS, contention, distant(contention)),
    ...perProcess,
    ...reacquiring,
    ...of("handoffP50Ms", oneWaiter),
    ...lockTypes,
  ];
  const strict = of(NEW_HOLDERS, noLocalHandoff);
  const marked = (namedVariant: NamedVariant, table: string) =>
    withNoiseMark(table, report, namedVariant);
  return {
    oneCaller: marked(oneCaller, freeLockTable(of("p50Us", oneCaller))),
    oneCallerDistant: marked(distant(oneCaller), freeLockTable(of("p50Us", distant(oneCaller)))),
    manyCallers: marked(manyCallers, freeLockTable(of("cyclesPerSecond", manyCallers))),
    contention: contentionTable(of(NEW_HOLDERS, contention)),
    contentionDistant: marked(
      distant(contention),
      contentionTable(of(NEW_HOLDERS, distant(contention))),
    ),
    localHandoff: localHandoffTable(of(NEW_HOLDERS, contention), strict, perProcess),
    onePerProcess: marked(onePerProcess, contentionTable(perProcess)),
    reacquiring: marked(
      onePerProcess,
      peerTable(reacquiring.filter(({ peers }) => peers.length > 0)),
    ),
    oneWaiter: peerTable(of("handoffP50Ms", oneWaiter)),
    lockTypes: variantTable(lockTypes),
    writers: writersTable(of(ACQUISITIONS, readersAndWriters)),
    redisForms: redisFormsTable([
      of("p50Us", oneCaller),
      of("cyclesPerSecond", manyCallers),
      perProcess,
    ]),
    requests: requestsTable(of("takeoverMs", pollingCosts), of("p50Us", oneCaller)),
    peerWins: peerWinsTable(all),
    command: commandTable(of("runCpuMs", command)),
  };
}

function sameStrategy(
  matchups: readonly Matchup[],
  { strategy }: Matchup["own"],
): Matchup | undefined {
  return matchups.find(({ own }) => own.strategy === strategy);
}

/** Sentinel, Cluster and the worker thread divided by one Redis server, with a column for each list of matchups. */
function redisFormsTable(columns: readonly (readonly Matchup[])[]): string {
  const ids = columns.flat().flatMap(({ own }) => (own.ratios[HEADLINE] ? [own.strategy] : []));
  const rows = [...new Set(ids)].map((id) => [
    id,
    ...columns.map((matchups) => {
      const matchup = matchups.find(({ own }) => own.strategy === id);
      const ratio = matchup?.own.ratios[HEADLINE]?.[matchup.metric];
      return ratio === undefined ? "–" : ratioFigureText(ratio);
    }),
  ]);
  const head = ["Free lock, time", "64 free locks, rate", "One caller per process, rate"];
  return tableText([`÷ ${HEADLINE}`, ...head], rows);
}

function requestsTable(polled: readonly Matchup[], free: readonly Matchup[]): string {
  const rows = polled.map(({ own }) => [
    own.strategy,
    figureText(sameStrategy(free, own)?.own, "commandsPerCycle"),
    ...["firstCycleCommands", "waitCommandsPerSecond", "takeoverMs"].map((id) =>
      figureText(own, id),
    ),
  ]);
  const head = ["Cycle", "Cycle of a new client", "Long wait, per second", "Takeover"];
  return tableText(["Strategy", ...head], rows);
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
    const share = leadShareText(results.map((result) => result?.metrics[NEW_HOLDERS]?.median));
    const figures = results.map((result) => figureText(result, NEW_HOLDERS));
    return [[own.strategy, ...figures, share, figureText(single, NEW_HOLDERS)]];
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

function commandTable(matchups: readonly Matchup[]): string {
  const rows = matchups.map(({ own }) => [
    own.strategy,
    ...["runMs", "runCpuMs", "nodeCpuMs"].map((metric) => figureText(own, metric)),
  ]);
  return tableText(["Strategy", "Wall time", "CPU time", "CPU time of `node -e 0`"], rows);
}
