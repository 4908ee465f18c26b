import { sessionBytes } from "../protocol/session-size.ts";
import type { Connection } from "./connection.ts";

/**
 * Unanswered creates whose nodes were not found, but can still appear.
 *
 * The leader rejects a request from a session's previous server as `SessionMoved`, unless a delayed handshake through
 * that server has moved the session back. The next write on the current connection then fails in the same way, so it
 * is enough to look for these nodes on every new connection.
 */
export class LateCreates {
  readonly #creates: { readonly parent: string; readonly prefix: string }[] = [];
  #bytes = 0;

  /** The size that these nodes could add to the session. The limit on that size also bounds their number. */
  get bytes(): number {
    return this.#bytes;
  }

  add(parent: string, prefix: string): void {
    this.#creates.push({ parent, prefix });
    this.#bytes += sessionBytes(parent, prefix);
  }

  /** A transient failure ends the connection, so the next connection retries. */
  removeAll(connection: Connection): void {
    for (const { parent, prefix } of this.#creates) {
      removeByPrefix(connection, parent, prefix).catch(() => undefined);
    }
  }
}

/** Deletes a node whose sequence number is unknown. Returns false if there is no such node. */
export async function removeByPrefix(
  connection: Connection,
  parent: string,
  prefix: string,
): Promise<boolean> {
  const node = (await connection.getChildren(parent))?.value.find((child) =>
    child.startsWith(prefix),
  );
  return node !== undefined && (await connection.remove(`${parent}/${node}`)) !== undefined;
}
