import type { SeedViolation } from "../run/observer.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";
import type { Cluster } from "./cluster.ts";

/** A fencing token is the key's create revision times this, plus the number of hand-offs and adoptions. */
const TOKENS_PER_REVISION = 64n;

/** A caller's reason to rely on a lock: a lease, an owner's grant, or the minimum hold of `once`. */
export interface Claim {
  readonly name: string;
  readonly host: Host;
  readonly token: bigint;
  readonly atMost: number;
  /** Claims with the same owner may overlap, and may have the same token. */
  readonly owner?: string | undefined;
  /** By the host's clock. */
  validForMs(): number;
}

interface Tracked {
  readonly claim: Claim;
  readonly label: string;
  readonly createRevision: string;
  /** The deadline in real time, as last read. */
  untilMs: number;
}

/** Checks exclusion, token order, and that etcd keeps the key of every valid claim until its deadline. */
export class Checker {
  /** Has at most one entry, because a run stops at its first violation. */
  readonly violations: SeedViolation[] = [];
  readonly #world: World;
  readonly #cluster: Cluster;
  readonly #tracked = new Set<Tracked>();
  /** The claims with the highest tokens, by name. */
  readonly #highest = new Map<string, Claim>();
  readonly #highestExclusive = new Map<string, Claim>();

  constructor(world: World, cluster: Cluster) {
    this.#world = world;
    this.#cluster = cluster;
  }

  get hasSeenClaim(): boolean {
    return this.#highest.size > 0;
  }

  violate(rule: string, message: string): void {
    if (this.violations.length > 0) return;
    this.#world.trace.add("VIOLATION", `${rule}: ${message.split("\n")[0]}`);
    this.violations.push({ rule, message, atMs: this.#world.nowMs });
  }

  add(claim: Claim): void {
    const { name, host, token } = claim;
    const createRevision = createRevisionOf(token);
    const label = `${name}@${createRevision} of ${host.name}`;
    const tracked = { claim, label, createRevision, untilMs: Number.POSITIVE_INFINITY };
    if (!this.#isValid(tracked)) return;
    this.#world.trace.add(
      host.name,
      `holds ${name}@${createRevision} until ${Math.floor(tracked.untilMs)}`,
    );
    this.#checkExclusion(tracked);
    this.#checkToken(tracked);
    this.#tracked.add(tracked);
  }

  /** Runs after every event. */
  checkKeys(): void {
    const { etcd } = this.#cluster;
    for (const tracked of this.#tracked) {
      if (!this.#isValid(tracked)) continue;
      const { label, createRevision, untilMs } = tracked;
      this.#cluster.deliverHarmful(createRevision, untilMs);
      const endMs = etcd.lease(etcd.keys.createdAt(createRevision)?.lease)?.endMs;
      if (endMs !== undefined && endMs >= untilMs) continue;
      const state = endMs === undefined ? "is gone" : `expires at ${Math.floor(endMs)} ms`;
      this.violate(
        "held",
        `${label} is valid until ${Math.floor(untilMs)} ms, but its key ${state}`,
      );
    }
  }

  #checkExclusion({ claim, label }: Tracked): void {
    const others = [...this.#tracked].filter(
      (other) =>
        other.claim.name === claim.name && !isSameOwner(claim, other.claim) && this.#isValid(other),
    );
    if (others.length < Math.min(claim.atMost, ...others.map((other) => other.claim.atMost)))
      return;
    this.violate("exclusion", `${label} overlaps ${others.map((other) => other.label).join(", ")}`);
  }

  /** Shared holders can receive their grants in any order, so they must exceed only the exclusive tokens. */
  #checkToken({ claim, label }: Tracked): void {
    const { name, token, atMost } = claim;
    const floor = (atMost > 1 ? this.#highestExclusive : this.#highest).get(name);
    if (floor && (token < floor.token || (token === floor.token && !isSameOwner(claim, floor)))) {
      this.violate("token", `${label} has the token ${token} after ${floor.token}`);
    }
    if (token > (this.#highest.get(name)?.token ?? 0n)) this.#highest.set(name, claim);
    if (atMost === 1) this.#highestExclusive.set(name, claim);
  }

  /** Also updates the deadline, and forgets a claim that has ended. */
  #isValid(tracked: Tracked): boolean {
    const { claim } = tracked;
    const { nowMs } = this.#world;
    // Reading an expired lease ends it, which would run code in a paused process.
    if (!claim.host.isRunning && nowMs >= tracked.untilMs) return false;
    const leftMs = claim.validForMs();
    tracked.untilMs = nowMs + leftMs / claim.host.clock.traits.rate;
    if (leftMs <= 0) this.#tracked.delete(tracked);
    return leftMs > 0;
  }
}

export function createRevisionOf(token: bigint): string {
  return String(token / TOKENS_PER_REVISION);
}

function isSameOwner(one: Claim, other: Claim): boolean {
  return one.owner !== undefined && one.owner === other.owner;
}
