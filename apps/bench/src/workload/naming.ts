import { type BackendFixture, fixtures } from "@holdfast/backends";
import { strategiesOf } from "@holdfast/backends/bench/strategies";
import { libraryOf } from "../harness/library.ts";
import type { RowLabel, WorkloadResult } from "./workload-result.ts";

/** The name of each of Holdfast's rows, by id. A variant follows its backend after a comma. */
const TITLES: ReadonlyMap<string, string> = new Map([
  ...fixtures.map((fixture) => [fixture.id, titleOf(fixture)] as const),
  ["memory", "In memory"],
  ["redis-unfenced", "Redis, no fencing"],
  ["redis-thread", "Redis, worker thread"],
  ["redis-node-redis", "Redis, node-redis"],
  ["redlock-5", "Redlock, five servers"],
  ["redlock-5-node-redis", "Redlock, five with node-redis"],
  ["redlock-one-down", "Redlock, one server down"],
  ["postgres", "PostgreSQL advisory locks"],
  ["postgres-unfenced", "PostgreSQL, no fencing"],
  ["postgres-unflushed", "PostgreSQL, unflushed tokens"],
]);
const LIST = new Intl.ListFormat("en-GB");

/** How an output names what was measured. */
export interface Naming {
  /** Names a backend in a label or a heading. */
  backend(id: string): string;
  /** Names a backend, or another library with its backend, in a sentence. */
  row(label: Omit<RowLabel, "about">): string;
}

/** For the terminal and JSON, which use the identifiers of the flags, and for a user's backends. */
export const BY_ID: Naming = {
  backend: (id) => id,
  row: ({ id, isPeer, group }) => (isPeer ? `${libraryOf(id, group).title} on ${group}` : id),
};

/** For pages. Progress and warnings also pass the ids of other libraries. An unknown backend keeps its id. */
export const BY_TITLE: Naming = {
  backend: (id) => TITLES.get(id) ?? libraryOf(id).title,
  row({ id, isPeer, group }) {
    // In a list, the comma would make one name read as two.
    const backend = BY_TITLE.backend(isPeer ? group : id).replace(/, (.*)/, " ($1)");
    if (!isPeer) return backend;
    const { title } = libraryOf(id, group);
    // "pg_advisory_lock on a pool" already states where it runs.
    return title.includes(" on ") ? title : `${title} on ${backend}`;
  },
};

/** A user's backend keeps its name, even if one of the benchmark's backends has the same id. */
export function pageNaming({ flags }: Pick<WorkloadResult, "flags">): Naming {
  return flags.includes("--url") || flags.includes("--config") ? BY_ID : BY_TITLE;
}

export function namesOf(rows: readonly RowLabel[], naming: Naming): string {
  return LIST.format(rows.map(naming.row));
}

/** The waits on an emulator must not be taken for those on the service. */
function titleOf(fixture: BackendFixture): string {
  const isEmulated = strategiesOf(fixture)[0]?.about.includes("emulated");
  return isEmulated ? `${fixture.title}, emulated` : fixture.title;
}
