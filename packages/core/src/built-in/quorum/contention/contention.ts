import { hash } from "../../../support/hash.ts";
import type { Elapsed } from "../../../time/elapsed.ts";

/** The properties that determine a member's rank. */
export interface Candidate {
  /** The server's identity, which does not depend on its address or its position in the list. */
  readonly identity: string;
  readonly isSilent: boolean;
}

/** Maximum number of names tracked. Evicting the oldest name costs at most one split vote. */
const NAMES_MAX = 10_000;

/**
 * Tracks recently contended lock names and selects a lead member for each name. Clients avoid split
 * votes by sending to the lead first. Rendezvous hashing gives all clients the same lead.
 *
 * Source: Thaler and Ravishankar, "Using Name-Based Mappings to Increase Hit Rates", 1998.
 */
export class Contention {
  readonly #elapsed: Elapsed;
  readonly #untilMs = new Map<string, number>();

  constructor(elapsed: Elapsed) {
    this.#elapsed = elapsed;
  }

  /** Marks the name as contended for the next `forMs` milliseconds. */
  seen(name: string, forMs: number): void {
    this.#untilMs.delete(name);
    this.#untilMs.set(name, this.#elapsed.nowMs() + forMs);
    if (this.#untilMs.size <= NAMES_MAX) return;
    const [oldest] = this.#untilMs.keys();
    if (oldest !== undefined) this.#untilMs.delete(oldest);
  }

  /** Returns {@link leads} if the name is contended, otherwise undefined. */
  order(
    name: string,
    members: readonly Candidate[],
    vacant?: readonly number[],
  ): readonly number[] | undefined {
    const untilMs = this.#untilMs.get(name);
    if (untilMs === undefined) return undefined;
    if (untilMs <= this.#elapsed.nowMs()) {
      this.#untilMs.delete(name);
      return undefined;
    }
    return this.leads(name, members, vacant);
  }

  /**
   * Returns the member indexes by rank, followed by the silent members and then the `vacant` members. A distant member
   * is briefly silent after a retry has timed out, which must not send the next poll to a vacant member.
   */
  leads(
    name: string,
    members: readonly Candidate[],
    vacant: readonly number[] = [],
  ): readonly number[] {
    const penalty = (index: number): number =>
      vacant.includes(index) ? 2 : Number(members[index]?.isSilent === true);
    return rankMembers(name, members).toSorted((a, b) => penalty(a) - penalty(b));
  }
}

/** Returns the member indexes in an order that is the same for all clients of this lock name. */
export function rankMembers(name: string, members: readonly Candidate[]): readonly number[] {
  const weights = members.map(({ identity }) => hash(name + identity));
  return [...weights.keys()].sort((a, b) => (weights[b] ?? 0) - (weights[a] ?? 0));
}
