import type { ChaosDeployment, Fault } from "@holdfast/backends/chaos/fault";
import type { Subject } from "../subject.ts";

/** A skipped fault and the reason for skipping it. */
export interface LeftOut {
  readonly id: string;
  readonly why: string;
}

export interface Choice {
  readonly faults: readonly Fault[];
  readonly leftOut: readonly LeftOut[];
}

interface Candidates {
  readonly known: readonly Fault[];
  /** Default: all faults that the guarantees cover. */
  readonly requested: readonly Fault[] | undefined;
}

/** Splits the requested faults into those that apply to the deployment and subject, and those that are skipped. */
export function chooseFaults(
  deployment: ChaosDeployment,
  subject: Pick<Subject, "isOnTargetClock">,
  { known, requested }: Candidates,
): Choice {
  const faults: Fault[] = [];
  const leftOut: LeftOut[] = [];
  for (const candidate of requested ?? known) {
    const own = known.find(({ id }) => id === candidate.id);
    const fault = own ?? candidate;
    const isRequested = requested !== undefined;
    const applies = own !== undefined && applicability(own, deployment);
    // A fault for another backend is reported as skipped only if it was requested.
    if (applies === false && !isRequested) continue;
    const isObservable = fault.movesTargetClock !== true || subject.isOnTargetClock === true;
    const why = isObservable
      ? skipReason(fault, applies, isRequested)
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

function skipReason(
  { leftOut }: Fault,
  applies: boolean | string,
  isRequested: boolean,
): string | undefined {
  if (applies === false) return "it does not apply to this backend";
  if (applies !== true) return applies;
  return isRequested ? undefined : leftOut;
}
