import { WARM_CYCLE_COUNT } from "../../scenarios/building-blocks/warm-up.ts";
import { oneCaller } from "../../scenarios/plans/named-variants.ts";
import { withCommitNote } from "./commit-text.ts";
import { figureText } from "./figure-text.ts";
import type { Section, Table } from "./section.ts";
import { type SideBySide, seriesOf } from "./side-by-side.ts";

export const SIDE_BY_SIDE_TITLE = "Backends side by side";

type PlainTable = Omit<Table, "rows"> & { readonly rows: readonly (readonly string[])[] };

/** A row for each backend, and a column for each measure on loopback and with latency. */
export function figureTable({ backends, panels, labels, commits }: SideBySide): PlainTable {
  const columns = panels.flatMap((panel) => seriesOf(panel).map((series) => ({ panel, series })));
  return {
    name: "Figures by backend",
    head: ["Backend", ...columns.map(({ panel, series }) => `${panel.title},\n${labels[series]}`)],
    rows: backends.map(({ title, strategy }, row) => [
      withCommitNote(title, { commits }, strategy.backend),
      ...columns.map(({ panel, series }) =>
        figureText(panel.readings[row]?.[series], panel.metric),
      ),
    ]),
  };
}

/** What differs between the backends besides speed. */
export function traitTable({ backends, recovery }: SideBySide): PlainTable {
  const recoveryCell = (row: number): readonly string[] => {
    const reading = recovery?.readings[row];
    return recovery ? [figureText(reading?.loopback ?? reading?.delayed, recovery.metric)] : [];
  };
  return {
    name: "Differences between backends",
    head: [
      "Backend",
      ...(recovery ? ["Crash recovery,\nTTL of 2 s"] : []),
      "FIFO",
      "Two holders\nafter a failover",
      "URL",
    ],
    rows: backends.map(({ title, strategy, failoverRisk = "–", url = "–" }, row) => [
      title,
      ...recoveryCell(row),
      strategy.abilities.fairness ? "yes" : "no",
      failoverRisk,
      url,
    ]),
    isText: true,
  };
}

/** Explains the columns of {@link traitTable}. */
export function traitNotes({ recovery }: SideBySide): readonly string[] {
  return [
    ...(recovery ? [`${recovery.title}: ${recovery.about}.`] : []),
    "FIFO: waiting processes take turns, but callers in the holder's process can go first.",
    "The failover column applies to default options.",
  ];
}

/** States what each backend lacks. */
export function lackNotes({ backends }: SideBySide): readonly string[] {
  const list = new Intl.ListFormat("en-GB");
  const notes = backends.flatMap(({ title, lacks }) =>
    lacks === undefined ? [] : [`Not available on ${title}: ${list.format(lacks)}.`],
  );
  const reach = backends.flatMap(({ title, reach }) =>
    reach === undefined ? [] : [`${title}: locks apply only within ${reach}.`],
  );
  const isComplete = backends.some(({ lacks }) => lacks === undefined);
  const rest = `The ${notes.length > 0 ? "other " : ""}backends have every feature.`;
  return [...notes, ...(isComplete ? [rest] : []), ...reach];
}

/** Names the user's servers, if any. */
export function serverNotes({ givenUrls }: SideBySide): readonly string[] {
  return givenUrls.length === 0 ? [] : [`Servers: ${givenUrls.join(", ")}.`];
}

/** Names the backends whose free-lock time was measured before the warm-up had reached its count. */
export function warmUpNotes({ panels }: SideBySide): readonly string[] {
  const titles = (panels.find(({ namedVariant }) => namedVariant === oneCaller)?.readings ?? [])
    .filter(({ loopback }) => (loopback?.details?.warmUpCycles ?? Infinity) < WARM_CYCLE_COUNT)
    .map(({ backend }) => backend.title);
  if (titles.length === 0) return [];
  return [
    `The warm-up reached its time limit before ${WARM_CYCLE_COUNT.toLocaleString("en-US")} cycles on these backends, so a long-running process can be faster: ${titles.join(", ")}.`,
  ];
}

/** The whole comparison, for a terminal. */
export function sideBySideSection(comparison: SideBySide): Section {
  const quiet = (text: string) => ({ text, tone: "quiet" }) as const;
  return {
    title: SIDE_BY_SIDE_TITLE,
    content: [
      figureTable(comparison),
      ...serverNotes(comparison),
      ...comparison.panels.map(({ title, about }) => quiet(`${title}: ${about}.`)),
      ...warmUpNotes(comparison).map(quiet),
      traitTable(comparison),
      ...traitNotes(comparison).map(quiet),
      ...lackNotes(comparison),
    ],
  };
}
