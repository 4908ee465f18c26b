import type { BackendPlan } from "./backend-plan.ts";
import type { PlanContext } from "./plan-backend.ts";

/** Quorums cannot be nested. This also stops recursion on a circular member list. */
const DEPTH_MAX = 1;

/** The unvalidated members of a composite backend. */
export interface MemberList {
  /** Name of the option that lists the members. */
  readonly field: string;
  readonly given: readonly unknown[] | undefined;
  readonly context: PlanContext;
}

/** Validates the members of a composite backend and rejects duplicate servers. */
export function planMembers(
  { field, given, context }: MemberList,
  plan: (given: unknown, context: PlanContext) => BackendPlan,
): readonly BackendPlan[] {
  const { configPath, depth } = context;
  if (given === undefined)
    throw configPath.unset(`has no ${field} option; list the URL of each member in it`);
  if (depth >= DEPTH_MAX) {
    throw configPath.error("is a quorum; quorums cannot be nested");
  }
  const where = configPath.at(field);
  const members = given.map((member, index) =>
    plan(member, { ...context, configPath: where.at(index), depth: depth + 1 }),
  );
  for (const [index, member] of members.entries()) {
    const stray = lockOptionOf(member);
    if (stray !== undefined) {
      throw where.at(index).error(`has ${stray}; set lock options on the quorum, not on a member`);
    }
    const first = members.findIndex((other) => isShared(member, other));
    if (first !== -1 && first < index) {
      throw where
        .at(index)
        .error(`uses the same server as ${field}[${first}]; each member needs its own server`);
    }
  }
  return members;
}

/** The unvalidated backends of a bridge. */
interface PartList {
  readonly required: readonly string[];
  readonly optional: string;
  readonly options: Readonly<Record<string, unknown>>;
  readonly context: PlanContext;
}

/** Validates the backends of a bridge. Unlike quorum members, they may share a server. */
export function planParts(
  { required, optional, options, context }: PartList,
  plan: (given: unknown, context: PlanContext) => BackendPlan,
): readonly BackendPlan[] {
  const { configPath, depth, isPart } = context;
  if (isPart || depth > 0)
    throw configPath.error("is a bridge; a bridge cannot be nested in another backend");
  const missing = required.find((field) => options[field] === undefined);
  if (missing !== undefined)
    throw configPath.unset(`has no ${missing} option; set it to the URL of a backend`);
  const fields = options[optional] === undefined ? required : [...required, optional];
  return fields.map((field) => {
    const where = configPath.at(field);
    const part = plan(options[field], { ...context, configPath: where, isPart: true });
    const stray = lockOptionOf(part);
    if (stray !== undefined)
      throw where.error(`has ${stray}; set lock options on the bridge itself`);
    return part;
  });
}

/** The first option of `createLocks` that is set on a nested backend, where it would have no effect. */
function lockOptionOf({ locks, options }: BackendPlan): string | undefined {
  return Object.keys(locks).find((key) => options[key] === undefined);
}

/** True if two members use the same server. */
function isShared(one: BackendPlan, other: BackendPlan): boolean {
  const service = one.kind?.service;
  const isSameService = service !== undefined && service === other.kind?.service;
  return isSameService && one.addresses.some((address) => other.addresses.includes(address));
}
