import {
  type BreakTarget,
  type LockHolder,
  type LockState,
  sharedState,
} from "@holdfast/core/provider";
import type { Connection } from "../driver/connection.ts";
import { type Contender, holderCount, queueOf } from "../protocol/contenders.ts";
import { hasReason } from "../protocol/faults.ts";
import { lockNameOf, lockPath } from "../protocol/paths.ts";

/** The holders can change between the listing and the reads of their nodes. */
const READ_COUNT_MAX = 20;
/** Other libraries can store up to 1 MB in a node. */
const DESCRIPTION_BYTES_MAX = 200;
/** Bounds the size of a check. A node that is never deleted soon becomes one of the oldest. */
const CHECKED_HOLDERS_MAX = 16;

interface HolderNode {
  readonly path: string;
  readonly czxid: bigint;
  readonly holder: LockHolder;
}

interface Reading {
  readonly held: boolean;
  readonly nodes: readonly HolderNode[];
  readonly waiters: number;
  /** The oldest holders and the first waiter. If one of these nodes is stale, holders can be hidden behind it. */
  readonly decisivePaths: readonly string[];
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
    return stateOf(name, await this.#readChecked(name));
  }

  /** Like `inspect`, but can show a stale node as a holder. A listing would otherwise write a transaction for each lock. */
  async inspectUnchecked(name: string): Promise<LockState> {
    return stateOf(name, await this.#read(name, []));
  }

  /** Returns the paths of the nodes that a break must delete. */
  async pathsToBreak(name: string, { incarnation }: BreakTarget): Promise<readonly string[]> {
    const { nodes } = await this.#readChecked(name);
    const isSelected = ({ czxid }: HolderNode): boolean =>
      incarnation === "any" || String(czxid) === incarnation;
    return nodes.slice(0, nodes.findLastIndex(isSelected) + 1).map(({ path }) => path);
  }

  /** Returns whether a node existed. Node names are unique, so a late deletion cannot affect a later holder. */
  async remove(paths: readonly string[]): Promise<boolean> {
    const results = await Promise.all(paths.map((path) => this.#connection.remove(path)));
    return results.some((result) => result !== undefined);
  }

  /** Skips stale nodes, which this server still has although the leader has deleted them. */
  async #readChecked(name: string): Promise<Reading> {
    const stale: string[] = [];
    for (let count = 1; ; count += 1) {
      const reading = await this.#read(name, stale);
      const found = await this.#staleAmong(reading.decisivePaths);
      if (found.length === 0 || count === READ_COUNT_MAX) return reading;
      stale.push(...found);
    }
  }

  async #staleAmong(paths: readonly string[]): Promise<readonly string[]> {
    if (paths.length === 0 || (await this.#isOnLeader(paths))) return [];
    // After the check, this server has applied every ordinary release.
    const isStale = async (path: string): Promise<boolean> =>
      !(await this.#isOnLeader([path])) && (await this.#connection.getData(path)) !== undefined;
    const results = await Promise.all(paths.map(isStale));
    return paths.filter((_, at) => results[at]);
  }

  /** A check needs only permission to read. A node that this account cannot read counts as present. */
  async #isOnLeader(paths: readonly string[]): Promise<boolean> {
    try {
      return (await this.#connection.check(paths)) !== undefined;
    } catch (error) {
      if (hasReason(error, "NO_AUTH")) return true;
      throw error;
    }
  }

  async #read(name: string, skippedPaths: readonly string[]): Promise<Reading> {
    const parent = lockPath(this.#root, name);
    const pathOf = ({ node }: Contender): string => `${parent}/${node}`;
    for (let count = 1; ; count += 1) {
      const listed = queueOf((await this.#connection.getChildren(parent))?.value);
      const queue = listed.filter((each) => !skippedPaths.includes(pathOf(each)));
      const holders = queue.slice(0, holderCount(queue));
      const reads = holders.map((each) => this.#holderAt(pathOf(each), each.share?.units));
      const nodes = (await Promise.all(reads)).filter((node) => node !== undefined);
      const held = queue.length > 0;
      if (!held || nodes.length > 0 || count === READ_COUNT_MAX) {
        const decisive = queue.filter(
          (_, at) => at === holders.length || at < Math.min(holders.length, CHECKED_HOLDERS_MAX),
        );
        const waiters = queue.length - holders.length;
        return { held, nodes, waiters, decisivePaths: decisive.map(pathOf) };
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

function stateOf(name: string, { held, nodes, waiters }: Reading): LockState {
  const newest = nodes.at(-1);
  if (newest === undefined) return { name, held, waiters };
  const { czxid, holder } = newest;
  const details =
    holder.units === undefined ? holder : sharedState(nodes.map((node) => node.holder));
  return { name, held, waiters, fencingToken: czxid, incarnation: String(czxid), ...details };
}
