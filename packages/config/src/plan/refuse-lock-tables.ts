import { ConfigError } from "../config-error.ts";
import { postgresTableKind } from "../kinds/postgres-table-kind.ts";
import type { BackendPlan } from "./backend-plan.ts";
import type { ConfigPlan } from "./config-plan.ts";

/** Unlike `postgres+advisory`, these schemes are also valid in `postgresTable()`. */
const AMBIGUOUS_SCHEMES = ["postgres", "postgresql"];

/** Makes `refuseLockTable` the default of every `postgres://` URL, also in a quorum or bridge. */
export function refusingLockTables(plan: ConfigPlan): ConfigPlan {
  const backends = plan.backends
    .entries()
    .map(([name, each]) => [name, each instanceof ConfigError ? each : refusing(each)] as const);
  return { ...plan, backends: new Map(backends) };
}

function refusing(plan: BackendPlan): BackendPlan {
  if (AMBIGUOUS_SCHEMES.includes(plan.scheme))
    return { ...plan, options: { refuseLockTable: true, ...plan.options } };
  // A bridge between advisory locks and the table distinguishes them.
  if (plan.members.some(({ kind }) => kind === postgresTableKind)) return plan;
  return { ...plan, members: plan.members.map(refusing) };
}
