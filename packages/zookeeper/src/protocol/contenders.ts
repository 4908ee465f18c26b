import { createHash } from "node:crypto";
import type { Claim, Share } from "@holdfast/core/provider";

/** The node of a holder or waiter. */
export interface Contender {
  readonly node: string;
  readonly sequence: number;
  /** Undefined for exclusive requests and for the nodes of other libraries. */
  readonly share: Share | undefined;
}

/** Matches the nodes of Holdfast, Curator's mutex and kazoo. */
const CONTENDER = /(?:-(\d+)of(\d+|Infinity)-)?(?:lock-|__r?lock__)(\d{10})$/;
/** From this value on, the server's 32-bit counter repeats or turns negative, and no longer orders nodes. */
const SEQUENCE_END = 2 ** 31 - 1;
const BLOCKER_COUNT_MAX = 16;

/** The name to which the server appends the sequence number. It identifies the node if the response is lost. */
export function nodePrefix({ holderId, share }: Claim): string {
  const id = createHash("sha256").update(holderId).digest("hex").slice(0, 32);
  return `_c_${id}${share ? `-${share.units}of${share.atMost}` : ""}-lock-`;
}

/** Returns undefined for unrelated nodes, and for nodes that were created after the counter overflowed. */
export function contenderOf(node: string): Contender | undefined {
  const [, units, atMost, digits] = CONTENDER.exec(node) ?? [];
  if (digits === undefined || Number(digits) >= SEQUENCE_END) return undefined;
  const share = units === undefined ? undefined : { units: Number(units), atMost: Number(atMost) };
  return { node, sequence: Number(digits), share };
}

/** The contenders among the children of a lock, oldest first. */
export function queueOf(children: readonly string[] = []): readonly Contender[] {
  return children
    .flatMap((node) => contenderOf(node) ?? [])
    .sort((a, b) => a.sequence - b.sequence);
}

/**
 * The holders are the contenders before the first that does not fit. Nodes join only at the end, so a contender that
 * is a holder in an outdated listing is still a holder if its node exists.
 */
export function holderCount(queue: readonly Contender[]): number {
  let units = 0;
  const firstWaiter = queue.findIndex(({ share }, at) => {
    units += share?.units ?? 0;
    return at > 0 && (!share || !queue[0]?.share || units > share.atMost);
  });
  return firstWaiter === -1 ? queue.length : firstWaiter;
}

/** The event that must occur before a waiter can be granted. */
export type Obstacle =
  | { readonly until: "deleted" | "granted"; readonly node: string }
  | { readonly until: "queue-changed" };

/**
 * Selects what the waiter at `position` watches, so that a release does not wake the whole queue. Only the first
 * waiter of a semaphore watches all nodes, because any holder can free its permits.
 */
export function obstacleOf(queue: readonly Contender[], position: number): Obstacle {
  const isReader = (at: number): boolean => queue[at]?.share?.atMost === Number.POSITIVE_INFINITY;
  let ahead = position - 1;
  // Consecutive readers are granted together.
  while (isReader(position) && isReader(ahead)) ahead -= 1;
  const { node, share } = queue[ahead] as Contender;
  if (!share || !queue[position]?.share) return { until: "deleted", node };
  return ahead < holderCount(queue) ? { until: "queue-changed" } : { until: "granted", node };
}

/**
 * The nodes whose existence keeps the waiter at `position` from being granted. A semaphore can have many holders, so
 * only the oldest are included; a node that is never deleted soon becomes one of them.
 */
export function blockersOf(queue: readonly Contender[], position: number): readonly string[] {
  const obstacle = obstacleOf(queue, position);
  if (obstacle.until === "deleted") return [obstacle.node];
  const oldest = queue.slice(0, Math.min(position, BLOCKER_COUNT_MAX)).map(({ node }) => node);
  return obstacle.until === "granted" ? [...new Set([...oldest, obstacle.node])] : oldest;
}
