import { backendStrategyIds, workloadStrategies } from "@holdfast/backends/bench/strategies";
import { UsageError } from "@holdfast/command-line";
import { argumentsOf } from "../cli/flag-values.ts";
import { defaultStrategies, rowIdOf } from "../workload/candidate.ts";
import { BY_TITLE } from "../workload/naming.ts";
import type { UserBackend } from "../workload/user-backends.ts";
import type { Choice } from "./checkboxes.ts";
import type { RunOrder } from "./run-view.ts";

/** The backends that the server's command line names. Without any, each run starts its own servers. */
export interface GivenBackends {
  readonly backends: readonly Pick<UserBackend, "id" | "about" | "source">[];
  /** The flags that name all of them. They can contain passwords. */
  readonly flags: readonly string[];
}

export interface BackendChoice extends Choice {
  /** Whether this is another driver or setting of a backend. */
  readonly isVariant?: boolean;
}

const BUILT_IN: readonly BackendChoice[] = workloadStrategies
  .filter(({ isPeer, waits }) => waits && !isPeer)
  .map((strategy) => ({
    id: rowIdOf(strategy),
    title: BY_TITLE.backend(rowIdOf(strategy)),
    isDefault: defaultStrategies.some(({ id }) => id === strategy.id),
    isVariant: !backendStrategyIds.includes(strategy.id),
  }))
  .toSorted((a, b) => Number(b.isDefault) - Number(a.isDefault));

/** The backends that the workload's form offers: the user's, or else Holdfast's strategies. */
export function backendChoices(
  given: readonly Pick<UserBackend, "id" | "about">[],
): readonly BackendChoice[] {
  if (given.length === 0) return BUILT_IN;
  return given.map(({ id, about }) => ({ id, title: id, about, isDefault: true }));
}

/** Converts the selected ids to flags. Throws a {@link UsageError} unless the form offers each of them. */
export function selectBackends(
  ids: unknown,
  given: GivenBackends,
): Pick<RunOrder, "flags" | "sourceIds"> {
  if (ids === undefined) return { flags: given.flags };
  const choices = backendChoices(given.backends);
  const offered = choices.map(({ id }) => id);
  if (!Array.isArray(ids) || ids.some((id) => !offered.includes(id))) {
    // The value is not repeated, because it could be a URL with a password.
    throw new UsageError(`unknown selection of backends; choose from ${offered.join(", ")}`);
  }
  if (ids.length === 0) throw new UsageError("choose at least one backend");
  // Only a run without --strategies falls back to file locks if no server is available.
  const isUnchanged = choices.every(({ id, isDefault }) => ids.includes(id) === isDefault);
  if (isUnchanged) return { flags: given.flags };
  if (given.backends.length === 0) return { flags: [`--strategies=${ids.join(",")}`] };

  const selected = given.backends.filter(({ id }) => ids.includes(id));
  const url = selected.flatMap(({ source }) => ("url" in source ? source.url : []));
  const names = selected.flatMap(({ source }) => ("url" in source ? [] : source.backend));
  // The command to repeat shows the path as it was typed.
  const config = given.flags[given.flags.indexOf("--config") + 1];
  return {
    flags: argumentsOf({ url, ...(names.length > 0 && { config, backend: names.join(",") }) }),
    sourceIds: selected.map(({ id }) => id),
  };
}
