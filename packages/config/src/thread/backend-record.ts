import { ConfigPath } from "../config-path.ts";
import { kindOf } from "../kinds/kind-table.ts";
import type { OpenContext } from "../open/open-backend.ts";
import type { BackendPlan, GivenOption } from "../plan/backend-plan.ts";
import { Secrets } from "../secrets.ts";

type OptionRecord = { readonly value: unknown } | { readonly texts: readonly string[] };

interface PlanRecord extends Pick<BackendPlan, "scheme" | "url" | "options"> {
  readonly isBuiltIn: boolean;
  readonly path: string;
  readonly unchecked: readonly (readonly [string, OptionRecord])[];
  readonly members: readonly PlanRecord[];
}

/**
 * A validated backend as plain data. The worker does not read the configuration again, because a replacement worker
 * must reach the same locks even if the file has changed.
 */
export interface BackendRecord extends Pick<OpenContext, "folder" | "schemes" | "env"> {
  readonly plan: PlanRecord;
}

export function toBackendRecord(plan: BackendPlan, context: OpenContext): BackendRecord {
  const { folder, schemes, env } = context;
  return { folder, schemes, env: { ...env }, plan: toPlanRecord(plan) };
}

function toPlanRecord(plan: BackendPlan): PlanRecord {
  const { scheme, url, options, configPath, unchecked, members } = plan;
  return {
    scheme,
    url,
    options,
    isBuiltIn: plan.kind !== undefined,
    path: configPath.path,
    unchecked: [...unchecked].map(([key, { configPath: _, ...option }]) => [key, option]),
    members: members.map(toPlanRecord),
  };
}

/** Restores the fields that `loadBackend` reads. */
export function fromPlanRecord(record: PlanRecord): BackendPlan {
  const { isBuiltIn, path, unchecked, members, ...plain } = record;
  const configPath = new ConfigPath(path, new Secrets());
  const options = unchecked.map(([key, option]): [string, GivenOption] => [
    key,
    { ...option, configPath: configPath.at(key) },
  ]);
  return {
    ...plain,
    kind: isBuiltIn ? kindOf(plain.scheme) : undefined,
    configPath,
    addresses: [],
    locks: {},
    unchecked: new Map(options),
    members: members.map(fromPlanRecord),
  };
}
