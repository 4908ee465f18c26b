import type { SideBySide } from "../report/sections/side-by-side.ts";
import {
  figureTable,
  traitNotes,
  traitTable,
  warmUpNotes,
} from "../report/sections/side-by-side-tables.ts";
import { flatTitle } from "../scenarios/plans/labels.ts";
import { tableText } from "./figure-tables.ts";
import type { Blocks } from "./generated-blocks.ts";

/** The tables that compare the backends with each other, by block name. */
export function backendBlocks(comparison: SideBySide): Blocks {
  const figures = figureTable(comparison);
  const traits = traitTable(comparison);
  const withCodeUrls = traits.rows.map((row) => [...row.slice(0, -1), `\`${row.at(-1)}\``]);
  const notes = traitNotes(comparison).map((note) => `- ${note}`);
  return {
    backendFigures: [
      tableText(figures.head.map(flatTitle), figures.rows),
      ...warmUpNotes(comparison),
    ].join("\n\n"),
    backendTraits: `${tableText(traits.head.map(flatTitle), withCodeUrls)}\n\n${notes.join("\n")}`,
  };
}
