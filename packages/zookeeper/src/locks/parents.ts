import type { Timer } from "@holdfast/core";
import type { Connection } from "../driver/connection.ts";
import { missingChroot } from "../driver/session.ts";
import type { Sessions } from "../driver/sessions.ts";
import type { Settings } from "../zookeeper-options.ts";

export type Creator = "self" | "other";

const SWEEP_MS = 1_000;
/** Limits how long a sweep delays the requests behind it. */
const UNUSED_COUNT_MAX = 256;

/**
 * Creates and removes the ancestors of lock nodes. The parent of a queue is a container, which the server removes once
 * it is empty, but by default at most 10,000 a minute. The client therefore removes the parents that it created, after
 * a delay that lets a busy lock reuse them. Other parents may be persistent nodes that belong to another program.
 */
export class Parents {
  readonly #settings: Settings;
  readonly #sessions: Sessions;
  readonly #unused = new Map<string, Creator>();
  #timer: Timer | undefined;

  constructor(settings: Settings, sessions: Sessions) {
    this.#settings = settings;
    this.#sessions = sessions;
  }

  /** Cancels the removal of a parent. Returns its creator if it probably exists. */
  reuse(path: string): Creator | undefined {
    const creator = this.#unused.get(path);
    this.#unused.delete(path);
    return creator;
  }

  leave(path: string, creator: Creator): void {
    if (this.#unused.size >= UNUSED_COUNT_MAX) this.sweep();
    if (this.#unused.get(path) !== "self") this.#unused.set(path, creator);
    this.#timer ??= this.#settings.clock.setTimer(SWEEP_MS, () => this.sweep(), { ref: false });
  }

  /** The server refuses to remove a parent that has children, and cleans up after a failed request. */
  sweep(): void {
    const { connection } = this.#sessions;
    for (const [path, creator] of this.#unused) {
      if (creator === "self") connection?.remove(path).catch(() => undefined);
    }
    this.#unused.clear();
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Creates a missing node and its ancestors below the chroot. They are persistent, so that their ACLs last. */
  async createRoot(connection: Connection, path: string = this.#settings.root): Promise<void> {
    if (path === "" || (await connection.check([path]))) return;
    if (path === this.#settings.chroot) throw missingChroot(path);
    await this.createRoot(connection, path.slice(0, path.lastIndexOf("/")));
    await connection.create(path, "persistent");
  }
}
