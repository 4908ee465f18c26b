import {
  describeResult,
  type Header,
  type KeyValue,
  putOf,
  type Request,
  type Result,
} from "../etcd/messages.ts";
import { SimulatedEtcd } from "../etcd/simulated-etcd.ts";
import { nsOf } from "../world/nanoseconds.ts";
import type { World } from "../world/world.ts";

/** etcd revokes expired leases twice per second. */
const EXPIRY_EVERY_MS = 500;

/** A request on its way to the cluster. */
export interface Sent {
  readonly sender: string;
  /** Identifies the request in the trace. */
  readonly label: string;
  readonly request: Request;
}

/** A simulated etcd in virtual time. Its clock is exact, so the clients' clocks have all the drift. */
export class Cluster {
  readonly etcd: SimulatedEtcd;
  readonly #world: World;
  readonly #onExecuted: (sent: Sent, result: Result) => void;
  readonly #withheld = new Set<Sent>();
  #deposed: { readonly header: Header; readonly untilMs: number } | undefined;

  constructor(world: World, onExecuted: (sent: Sent, result: Result) => void) {
    this.#world = world;
    this.#onExecuted = onExecuted;
    this.etcd = new SimulatedEtcd(() => world.nowMs);
    this.#expire();
  }

  receive(sent: Sent): Result {
    const stale = this.#staleKeepAlive(sent.request);
    const result = stale ?? this.etcd.execute(sent.request);
    this.#world.trace.add(stale ? "deposed" : "etcd", `${sent.label}: ${describeResult(result)}`);
    if (stale === undefined) this.#onExecuted(sent, result);
    return result;
  }

  /** Elects a new leader. For `overlapMs`, its predecessor acknowledges keepalives that have no effect. */
  elect(overlapMs: number): void {
    this.#world.trace.add("etcd", "elects a leader");
    this.#deposed = { header: this.etcd.header, untilMs: this.#world.nowMs + overlapMs };
    this.etcd.elect();
  }

  withhold(sent: Sent): void {
    this.#withheld.add(sent);
  }

  /** Delivers the withheld writes that would end a key before `untilMs`. The worst moment stands for every possible delay. */
  deliverHarmful(createRevision: string, untilMs: number): void {
    const kv = this.etcd.keys.createdAt(createRevision);
    if (kv === undefined) return;
    for (const sent of this.#withheld) {
      if (!this.#isHarmful(sent.request, kv, untilMs)) continue;
      this.#withheld.delete(sent);
      this.receive(sent);
    }
  }

  #isHarmful(request: Request, kv: KeyValue, untilMs: number): boolean {
    if (request.method === "leaseRevoke") return request.body.ID === kv.lease;
    if (request.method !== "txn") return false;
    const [created, leased = kv] = request.body.compare ?? [];
    if (created?.create_revision !== kv.create_revision || leased.lease !== kv.lease) return false;
    const put = putOf(request);
    return put === undefined || (this.etcd.lease(put.lease)?.endMs ?? untilMs) < untilMs;
  }

  #staleKeepAlive({ method, body }: Request): Result | undefined {
    const deposed = this.#deposed;
    if (method !== "leaseKeepAlive" || deposed === undefined) return undefined;
    if (this.#world.nowMs >= deposed.untilMs || this.#world.networkRandom.chance(0.5))
      return undefined;
    const lease = this.etcd.lease(body.ID);
    return lease && { ...body, header: deposed.header, TTL: String(lease.ttlS) };
  }

  #expire(): void {
    for (const ID of this.etcd.expired()) {
      const request = { method: "leaseRevoke", body: { ID } } as const;
      this.receive({ sender: "etcd", label: `expiry of L${ID}`, request });
    }
    this.#world.scheduler.after(nsOf(EXPIRY_EVERY_MS), () => this.#expire());
  }
}
