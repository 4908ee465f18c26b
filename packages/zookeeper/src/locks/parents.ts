import type { Timer } from "@holdfast/core";
import type { Connection } from "../driver/connection.ts";
import { missingChroot } from "../driver/session.ts";
import type { Sessions } from "../driver/sessions.ts";
import type { Settings } from "../zookeeper-options.ts";

const SWEEP_MS = 1_000;
/** Limits how long a sweep delays the requests behind it. */
const UNUSED_COUNT_MAX = 256;

/**
 * Creates and removes the ancestors of lock nodes. The parent of a queue is a container, which the server removes once
 * it is empty, but by default at most 10,000 a minute. The client therefore removes parents too, after a delay that
 * lets a busy lock reuse its parent.
 */
export class Parents {
  readonly #settings: Settings;
  readonly #sessions: Sessions;
  readonly #unused = new Set<string>();
  #timer: Timer | undefined;

  constructor(settings: Settings, sessions: Sessions) {
    this.#settings = settings;
    this.#sessions = sessions;
  }

  /** Cancels the removal of a parent. Returns true if the parent probably exists. */
  reuse(path: string): boolean {
    return this.#unused.delete(path);
  }

  removeLater(path: string): void {
    if (this.#unused.size >= UNUSED_COUNT_MAX) this.sweep();
    this.#unused.add(path);
    this.#timer ??= this.#settings.clock.setTimer(SWEEP_MS, () => this.sweep(), { ref: false });
  }

  /** The server refuses to remove a parent that has children, and cleans up after a failed request. */
  sweep(): void {
    const { connection } = this.#sessions;
    for (const path of this.#unused) connection?.remove(path).catch(() => undefined);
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
