/** Passes the clock's base from a parent process to its children. */
const BASE_VARIABLE = "HOLDFAST_HISTORY_BASE_NS";

/** A monotonic clock that all processes of this machine share, counted from a base. */
export interface HostClock {
  /** Environment variables that make a child process use the same base. */
  readonly env: Readonly<Record<string, string>>;
  /** Whole nanoseconds since the base; exact for 104 days. */
  readonly nowNs: () => number;
}

/** Uses the base from the environment, or the current time if there is none. */
export function hostClock(env: NodeJS.ProcessEnv = process.env): HostClock {
  const given = env[BASE_VARIABLE];
  const baseNs = given === undefined ? process.hrtime.bigint() : BigInt(given);
  return {
    env: { [BASE_VARIABLE]: String(baseNs) },
    nowNs: () => Number(process.hrtime.bigint() - baseNs),
  };
}
