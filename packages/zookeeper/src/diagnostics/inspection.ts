import {
  type BreakTarget,
  type LockHolder,
  type LockState,
  sharedState,
} from "@holdfast/core/provider";
import type { Connection } from "../driver/connection.ts";
import { holderCount, queueOf } from "../protocol/contenders.ts";
import { lockNameOf, lockPath } from "../protocol/paths.ts";

/** The holders can change between the listing and the reads of their nodes. */
const READ_COUNT_MAX = 20;
/** Other libraries can store up to 1 MB in a node. */
const DESCRIPTION_BYTES_MAX = 200;

interface HolderNode {
  readonly path: string;
  readonly czxid: bigint;
  readonly holder: LockHolder;
}

/** Reads and breaks locks on one connection. */
export class Inspection {
  readonly #connection: Connection;
  readonly #root: string;

  constructor(connection: Connection, root: string) {
    this.#connection = connection;
    this.#root = root;
  }

  /** The names that may be held. ZooKeeper cannot list children in pages. */
  async names(prefix: string): Promise<readonly string[]> {
    const children = (await this.#connection.getChildren(this.#root))?.value ?? [];
    return children
      .flatMap((child) => lockNameOf(child) ?? [])
      .filter((name) => name.startsWith(prefix));
  }

  async inspect(name: string): Promise<LockState> {
    const { held, nodes, waiters } = await this.#read(name);
    const newest = nodes.at(-1);
    if (newest === undefined) return { name, held, waiters };
    const { czxid, holder } = newest;
    const details =
      holder.units === undefined ? holder : sharedState(nodes.map((node) => node.holder));
    return { name, held, waiters, fencingToken: czxid, incarnation: String(czxid), ...details };
  }

  /** Node names are unique, so a late deletion cannot affect a later holder. */
  async breakLock(name: string, { incarnation }: BreakTarget): Promise<boolean> {
    const { nodes } = await this.#read(name);
    const isSelected = ({ czxid }: HolderNode): boolean =>
      incarnation === "any" || String(czxid) === incarnation;
    const selected = nodes.slice(0, nodes.findLastIndex(isSelected) + 1);
    const results = await Promise.all(selected.map(({ path }) => this.#connection.remove(path)));
    return results.some((result) => result !== undefined);
  }

  async #read(
    name: string,
  ): Promise<{ held: boolean; nodes: readonly HolderNode[]; waiters: number }> {
    const parent = lockPath(this.#root, name);
    for (let count = 1; ; count += 1) {
      const queue = queueOf((await this.#connection.getChildren(parent))?.value);
      const reads = queue
        .slice(0, holderCount(queue))
        .map(({ node, share }) => this.#holderAt(`${parent}/${node}`, share?.units));
      const nodes = (await Promise.all(reads)).filter((node) => node !== undefined);
      const held = queue.length > 0;
      if (!held || nodes.length > 0 || count === READ_COUNT_MAX) {
        return { held, nodes, waiters: queue.length - reads.length };
      }
    }
  }

  async #holderAt(path: string, units: number | undefined): Promise<HolderNode | undefined> {
    const found = await this.#connection.getData(path);
    if (found === undefined) return undefined;
    const description = found.value?.toString("utf8", 0, DESCRIPTION_BYTES_MAX);
    const holder = {
      sinceMs: Number(found.stat.mtime.readBigInt64BE()),
      ...(description && { description }),
      ...(units !== undefined && { units }),
    };
    return { path, czxid: found.stat.czxid.readBigInt64BE(), holder };
  }
}
