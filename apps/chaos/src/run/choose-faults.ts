import type { ChaosDeployment, Fault } from "@holdfast/backends/chaos/fault";
import type { Subject } from "../subject.ts";

/** A fault that a run does without, and why. */
export interface LeftOut {
  readonly id: string;
  readonly why: string;
}

export interface Choice {
  readonly faults: readonly Fault[];
  readonly leftOut: readonly LeftOut[];
}

interface Wanted {
  readonly known: readonly Fault[];
  /** Undefined: all that no promise excludes. */
  readonly asked: readonly Fault[] | undefined;
}

/** Of the faults asked for, or of all that no promise excludes, those that can be done to a deployment and a subject. */
export function chooseFaults(
  deployment: ChaosDeployment,
  subject: Pick<Subject, "isOnTargetClock">,
  { known, asked }: Wanted,
): Choice {
  const faults: Fault[] = [];
  const leftOut: LeftOut[] = [];
  for (const wanted of asked ?? known) {
    const own = known.find(({ id }) => id === wanted.id);
    const fault = own ?? wanted;
    const isAsked = asked !== undefined;
    const applies = own !== undefined && applicability(own, deployment);
    // What is for other backends is missing here only to who asked for it.
    if (applies === false && !isAsked) continue;
    const isSeen = fault.movesTargetClock !== true || subject.isOnTargetClock === true;
    const why = isSeen
      ? whyNot(fault, applies, isAsked)
      : "this library does not use the injected clock";
    if (why === undefined) faults.push(fault);
    else leftOut.push({ id: fault.id, why });
  }
  return { faults, leftOut };
}

/** Returns true if a fault can be injected into a deployment, and otherwise false or the reason. */
export function applicability(fault: Fault, deployment: ChaosDeployment): boolean | string {
  return deployment.profile.skips?.[fault.id] ?? fault.appliesTo?.(deployment) ?? true;
}

function whyNot(
  { leftOut }: Fault,
  applies: boolean | string,
  isAsked: boolean,
): string | undefined {
  if (applies === false) return "it does not apply to this backend";
  if (applies !== true) return applies;
  return isAsked ? undefined : leftOut;
}
