import type { Connection } from "../driver/connection.ts";
import type { WatchEvent } from "../driver/watches.ts";
import type { LockNode } from "../locks/lock-node.ts";
import { blockersOf, type Contender, obstacleOf } from "../protocol/contenders.ts";
import type { StaleNodes } from "./stale-nodes.ts";

/** A waiter and its last listing of the queue. */
export interface Wait {
  readonly node: LockNode;
  readonly stale: StaleNodes;
  readonly queue: readonly Contender[];
  readonly position: number;
}

/** Resolves when a waiter must read the queue again, or has left it. */
export async function waitForChange(connection: Connection, wait: Wait): Promise<void> {
  const timer = wait.stale.findLater(connection, blockersOf(wait.queue, wait.position));
  try {
    await watchObstacle(connection, wait);
  } finally {
    timer.cancel();
  }
}

async function watchObstacle(
  connection: Connection,
  { node, stale, queue, position }: Wait,
): Promise<void> {
  const obstacle = obstacleOf(queue, position);

  /** `watch` sets the watch, and returns false if the awaited change has already happened. */
  async function nextEvent(
    path: string,
    watch: () => Promise<boolean>,
  ): Promise<WatchEvent | undefined> {
    if (!node.isActive || queue.some((each) => stale.has(each.node))) return undefined;
    let wake!: (event?: WatchEvent) => void;
    const event = new Promise<WatchEvent | undefined>((resolve) => {
      wake = resolve;
    });
    const unlisten = connection.watches.listen(path, wake);
    node.onLeave.add(wake);
    try {
      return (await watch()) ? await event : undefined;
    } finally {
      unlisten();
      node.onLeave.delete(wake);
    }
  }

  if (obstacle.until !== "queue-changed") {
    const path = `${node.parent}/${obstacle.node}`;
    let isGranted = false;
    const watchNode = async (): Promise<boolean> => {
      const found = await connection.getData(path, "watch");
      isGranted = obstacle.until === "granted" && found !== undefined && found.stat.version > 0;
      return found !== undefined && !isGranted;
    };
    let event = await nextEvent(path, watchNode);
    while (event === "changed" && obstacle.until === "deleted")
      event = await nextEvent(path, watchNode);
    // Another program may have written to the node. Waiting for the queue to change prevents a busy loop.
    if (!isGranted) return;
  }
  await nextEvent(node.parent, async () => {
    const children = new Set((await connection.getChildren(node.parent, "watch"))?.value);
    return queue.slice(0, position + 1).every((contender) => children.has(contender.node));
  });
}
