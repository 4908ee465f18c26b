import { type KeyValue, kindOf, putOf, type Result } from "../etcd/messages.ts";
import type { Sent } from "./cluster.ts";

interface Tombstone {
  readonly sender: string;
  /** The start of the lock's key range. */
  readonly range: string;
  isSwept: boolean;
}

/**
 * Recognizes the one history that is known to leave a key for as long as its shared lease lives:
 *
 * 1. A process sends the tombstone for an acquire, but the server does not store it.
 * 2. That process's sweep reads the lock's keys, which do not include the holder's key yet.
 * 3. The acquire arrives and creates the key.
 */
export class KnownLeftovers {
  /** The tombstones that were sent but not stored, by holder ID. */
  readonly #failed = new Map<string, Tombstone>();
  readonly #stored = new Set<string>();
  /** The exempt keys, by holder ID. */
  readonly #createRevisions = new Map<string, string>();

  has({ create_revision }: Pick<KeyValue, "create_revision">): boolean {
    return [...this.#createRevisions.values()].includes(create_revision);
  }

  sent({ sender, request }: Sent): void {
    if (request.method !== "txn" || kindOf(request) !== "tombstone") return;
    const holderId = holderOf(request);
    if (this.#failed.has(holderId) || this.#stored.has(holderId)) return;
    const range = String(request.body.success?.[1]?.request_range?.key);
    this.#failed.set(holderId, { sender, range, isSwept: false });
  }

  /** Records a success that reached its sender in time. Such a tombstone was only delayed, and reveals the key. */
  confirmed({ request }: Sent): void {
    if (kindOf(request) === "tombstone") this.#createRevisions.delete(holderOf(request));
  }

  executed({ sender, request }: Sent, result: Result): void {
    if (this.#failed.size === 0 || result instanceof Error) return;
    const kind = kindOf(request);
    if (request.method === "range" && request.body.limit === undefined) {
      for (const tombstone of this.#failed.values()) {
        tombstone.isSwept ||=
          tombstone.sender === sender && tombstone.range === String(request.body.key);
      }
    } else if (kind === "tombstone") {
      this.#failed.delete(holderOf(request));
      this.#stored.add(holderOf(request));
    } else if (
      kind === "acquire" &&
      result.succeeded &&
      this.#failed.get(holderOf(request))?.isSwept
    ) {
      this.#createRevisions.set(holderOf(request), result.header.revision);
    }
  }
}

/** The holder ID starts the value of an acquire, and ends the key of a tombstone. */
function holderOf(request: Sent["request"]): string {
  const { key, value } = putOf(request) ?? {};
  return (value?.length ? String(value).split(":")[0] : String(key).split("//")[1]) ?? "";
}
