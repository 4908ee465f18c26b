const TUNED = "-tuned";

/** What the id of another library's strategy encodes. */
interface Library {
  /** The id of the strategy with default settings. */
  readonly defaultId: string;
  readonly isTuned: boolean;
  /** The name in the manual, without the servers: "redlock 5". */
  readonly name: string;
  /** The name and the settings: "redlock 5 (tuned)". */
  readonly title: string;
}

/** `group` is the id of the backend on which the library ran. */
export function libraryOf(strategyId: string, group?: string): Library {
  const defaultId = strategyId.replace(TUNED, "");
  const isTuned = defaultId !== strategyId;
  const name = defaultId
    .replace(/^node-redlock-/, "redlock ")
    .replace(/^pg-pool/, "pg_advisory_lock on a pool")
    .replace(/-x\d+(?:-one-down)?/, "")
    .replace(`verrou-${group}`, "verrou");
  return { defaultId, isTuned, name, title: isTuned ? `${name} (tuned)` : name };
}

export function tunedIdOf(defaultId: string): string {
  return `${defaultId}${TUNED}`;
}
