import type { Clock, Timer } from "@holdfast/core";
import type { Connection } from "../driver/connection.ts";
import type { LockNode } from "../locks/lock-node.ts";
import { type Contender, queueOf } from "../protocol/contenders.ts";

/** Each check is a transaction, so only a wait that lasts this long makes one. */
const CHECK_DELAY_MS = 2_000;

/**
 * The nodes ahead of one request that its server still lists, although the leader has deleted them. A follower can keep
 * such a node after it resynchronizes, and no watch then reports the deletion.
 *
 * Skipping these nodes is safe only while the request's own node exists. That node keeps the parent alive, so sequence
 * numbers cannot restart and a deleted name cannot return. The set must therefore not outlive the request.
 */
export class StaleNodes {
  readonly #node: LockNode;
  readonly #clock: Clock;
  readonly #names = new Set<string>();
  #dueMs: number | undefined;

  constructor(node: LockNode, clock: Clock) {
    this.#node = node;
    this.#clock = clock;
  }

  has(name: string): boolean {
    return this.#names.has(name);
  }

  /** Lists the queue without the stale nodes. */
  async readQueue(connection: Connection): Promise<readonly Contender[]> {
    const children = (await connection.getChildren(this.#node.parent))?.value;
    return queueOf(children?.filter((name) => !this.has(name)));
  }

  /** Checks each node on the leader. Returns true if one is missing. A node that cannot be checked counts as present. */
  async find(connection: Connection, names: readonly string[]): Promise<boolean> {
    const results = await Promise.all(
      names.map((name) => connection.check([`${this.#node.parent}/${name}`]).catch(() => true)),
    );
    const missing = names.filter((_, at) => !results[at]);
    for (const name of missing) this.#names.add(name);
    return missing.length > 0;
  }

  /** Checks the nodes after a delay, and wakes the waiter if one is missing. The next call resumes a cancelled delay. */
  findLater(connection: Connection, names: readonly string[]): Timer {
    const nowMs = this.#clock.monotonicMs();
    this.#dueMs ??= nowMs + CHECK_DELAY_MS;
    const check = async (): Promise<void> => {
      this.#dueMs = undefined;
      if (await this.find(connection, names)) for (const wake of this.#node.onLeave) wake();
    };
    const delayMs = Math.max(0, this.#dueMs - nowMs);
    return this.#clock.setTimer(delayMs, () => void check(), { ref: false });
  }
}
