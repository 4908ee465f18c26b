import type { ReleaseOutcome } from "@holdfast/core";
import type { Host } from "../world/host.ts";
import type { Server } from "./backend.ts";
import type { Run } from "./run.ts";
import type { TrackedLease } from "./tracked-lease.ts";

interface Delay {
  readonly client: Host;
  readonly untilNs: number;
}

/** The grant of another lease during a lease. */
interface Succession {
  readonly voters: readonly Server[];
  /** True if the earlier lease had a request in flight, which could add a vote afterwards. */
  readonly hasLateVote: boolean;
}

/**
 * Checks the outcomes of the releases that follow one split vote. A deleted lock allows a second holder, but the first
 * holder's release must report that, and must not report a loss that did not occur.
 */
export class LossReports {
  readonly #run: Run;
  readonly #failed = new Set<Server>();
  readonly #deleted = new Set<Server>();
  readonly #delays: Delay[] = [];
  readonly #leases: TrackedLease[] = [];
  readonly #successions = new Map<TrackedLease, Succession>();

  constructor(run: Run) {
    this.#run = run;
  }

  failed(server: Server): void {
    this.#failed.add(server);
  }

  deleted(server: Server): void {
    this.#deleted.add(server);
  }

  delayed(client: Host, untilNs: number): void {
    this.#delays.push({ client, untilNs });
  }

  granted(tracked: TrackedLease, requestedNs: number): void {
    const { hold, holderId } = tracked;
    const { servers } = this.#run.backend;
    const voters = servers.filter((server) => server.holds(hold.name, holderId));
    for (const earlier of this.#leases) {
      const hasLateVote = servers.some(({ auditor }) =>
        auditor.hasRequestInFlight(earlier.holderId),
      );
      if (earlier.startNs <= requestedNs) this.#successions.set(earlier, { voters, hasLateVote });
    }
    this.#leases.push(tracked);
  }

  /** Call it just before the release. Returns the check of the outcome. */
  releasing(tracked: TrackedLease): (outcome: ReleaseOutcome) => void {
    const { world, observer } = this.#run;
    const { hold, validUntilNs } = tracked;
    const succession = this.#successions.get(tracked);
    const allowed = succession && this.#allowedOutcomes(tracked, succession);
    return (outcome) => {
      // After the deadline, a release may find the lock expired, and reports no loss.
      if (world.nowNs >= validUntilNs) return;
      if (allowed?.includes(outcome) === false && this.#hasEvidence) {
        const message = `the release of ${hold.id} returned ${outcome} although the lock had a second holder`;
        observer.violate("unreported-holder", message);
      }
      if (outcome === "absent" && this.#isSafe) {
        observer.violate("false-loss", `the release of ${hold.id} reported a loss`);
      }
    };
  }

  /**
   * Only a member that lost the lock can distinguish a second holder from the competitor in the split vote, so it must
   * not fail before the release has checked it.
   */
  get #hasEvidence(): boolean {
    return ![...this.#deleted].some((server) => this.#failed.has(server));
  }

  /** True if no lock was deleted, and only a minority of the members has failed. */
  get #isSafe(): boolean {
    const { memberCount, majority } = this.#run.scenario;
    return this.#deleted.size === 0 && this.#failed.size <= memberCount - majority;
  }

  /** The outcomes that a superseded lease's release may have. Undefined if the members cannot show the second holder. */
  #allowedOutcomes(
    { hold, lease }: TrackedLease,
    { voters, hasLateVote }: Succession,
  ): readonly ReleaseOutcome[] | undefined {
    const { world, scenario } = this.#run;
    const isDelayed = this.#delays.some(
      ({ client, untilNs }) => client === hold.host && untilNs >= world.nowNs,
    );
    const healthy = voters.filter((server) => !this.#failed.has(server));
    const isReachable = !isDelayed && healthy.length >= scenario.majority;
    if (lease.fencingToken !== undefined && hold.share === undefined) {
      return isReachable ? ["absent"] : ["absent", "unknown"];
    }
    // Without a token of its own, a vote that arrives after the second holder looks like any other.
    return isReachable && !hasLateVote ? ["absent"] : undefined;
  }
}
