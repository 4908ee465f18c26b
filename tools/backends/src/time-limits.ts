import { readFileSync } from "node:fs";
import type { BackendFixture } from "./fixture.ts";

const PAGE = new URL("../../../docs/internals/outage-limits.md", import.meta.url);
const SECTION = /^## Time limits$(.*?)(?=^## |(?![\s\S]))/ms;

/** The shortest TTLs with which a holder outlasts a silent connection. Infinite if no TTL is enough. */
export interface ShortestTtls {
  readonly idleMs: number;
  readonly busyMs: number;
}

/** One row of the table "Time limits" in docs/internals/outage-limits.md, which explains each column. */
export interface TimeLimits {
  readonly recoveryMs: number;
  readonly waitEndsMs: number;
  readonly attemptEndsMs: number;
  readonly connectionsPerSecond: number;
  readonly ownClient: ShortestTtls;
  /** Undefined if a supplied client stays on a silent connection, so that calls fail too. */
  readonly suppliedClient: ShortestTtls | undefined;
}

/** Reads the limits of a backend from the documentation, so that the tests check what it promises. */
export function timeLimitsOf({ title }: Pick<BackendFixture, "title">): TimeLimits {
  const [, section = ""] = SECTION.exec(readFileSync(PAGE, "utf8")) ?? [];
  const row = section
    .split("\n")
    .filter((line) => line.startsWith("|"))
    .map((line) => line.split(/ *\| */).slice(1, -1))
    .find(([backends]) => backends?.split(", ").includes(title));
  if (row === undefined) throw new Error(`the time limits in ${PAGE} have no row for ${title}`);
  const [, recovery, waitEnds, attemptEnds, connections, ownClient, suppliedClient] = row;
  return {
    recoveryMs: parseMs(recovery),
    waitEndsMs: parseMs(waitEnds),
    attemptEndsMs: parseMs(attemptEnds),
    connectionsPerSecond: Number(connections),
    ownClient: parseTtls(ownClient),
    suppliedClient: suppliedClient === "Not replaced" ? undefined : parseTtls(suppliedClient),
  };
}

/** Parses "3 s, busy 10 s", or one value for both kinds of holder. */
function parseTtls(cell = ""): ShortestTtls {
  const [idle, busy = idle] = cell.split(", busy ");
  return { idleMs: parseMs(idle), busyMs: parseMs(busy) };
}

function parseMs(cell = ""): number {
  if (cell === "None" || cell === "–") return Number.POSITIVE_INFINITY;
  const [, seconds] = /^(\d+(?:\.\d+)?) s$/.exec(cell) ?? [];
  if (seconds === undefined) throw new Error(`expected a time such as "15 s" in ${PAGE}: ${cell}`);
  return Number(seconds) * 1_000;
}
