import { LockError } from "@holdfast/core";
import type { Finding } from "@holdfast/core/provider";

/** Why an endpoint cannot hold locks safely, and what to do about it. */
type Problem = Pick<Finding, "what" | "remedy">;

export const SHARED_SESSIONS: Problem = {
  what: "the pooler shares sessions between clients, but advisory locks need a dedicated session",
  remedy:
    "connect directly to the server, or give locks a separate pool in session mode with a server_reset_query; behind a transaction pooler, use postgresTable() or postgres+table:// in every process",
};

const problems = new WeakMap<LockError, Problem>();

export function describeProblem({ what, remedy }: Problem): string {
  return `${what}; ${remedy}`;
}

/** Returns an error (`CONFIG_INVALID` unless one is given) that `doctor()` reports as this problem. */
export function unsuitable(
  problem: Problem,
  error: LockError = new LockError("CONFIG_INVALID", `postgres: ${describeProblem(problem)}`),
): LockError {
  problems.set(error, problem);
  return error;
}

export function problemOf(error: LockError): Problem | undefined {
  return problems.get(error);
}
