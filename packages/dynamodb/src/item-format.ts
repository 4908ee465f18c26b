/*
 * An item holds a row of the lease table as a base and a list of later notes:
 *
 *   name        the lock's name, which is the partition key
 *   format      the row format
 *   base        JSON: [stamp, freeAt, body]. Absent until the first compaction
 *   notes       a list of JSON: [the writer's bound of the time, steps, lifeUs, note]
 *   generation  changes with each compaction, and differs from that of a deleted item of the same name
 *   expiresAt   DynamoDB's TTL attribute, in seconds since the epoch
 *
 * An update cannot compute a stamp, so every client derives the same stamps from the order of the notes. This
 * derivation is part of the stored format.
 */
import {
  ROW_FORMAT,
  type RowWrite,
  type StoredRow,
  summarizeBody,
} from "@holdfast/core/lease-table";

export const KEY_ATTRIBUTE = "name";
export const TTL_ATTRIBUTE = "expiresAt";

/** An item as DynamoDB returns it. Only `name` is certain, because another program may have written the item. */
export interface Item {
  readonly name: { readonly S: string };
  readonly format?: { readonly N?: string };
  readonly base?: { readonly S?: string };
  readonly notes?: { readonly L?: readonly { readonly S?: string }[] };
  readonly generation?: { readonly S?: string };
  readonly expiresAt?: { readonly N?: string };
}

export function encodeNote({ steps, lifeUs, note }: RowWrite, nowUs: number): string {
  return JSON.stringify([nowUs, steps, lifeUs, note]);
}

/** Rebuilds the row from the base and the first `noteCount` notes. Core rejects an empty body as malformed. */
export function rowOf(item: Item, noteCount: number = Number.POSITIVE_INFINITY): StoredRow {
  const format = Number(item.format?.N ?? 0);
  const unreadable = { format, stamp: 0, freeAt: Number.POSITIVE_INFINITY, body: "" };
  if (format !== ROW_FORMAT) return unreadable;
  try {
    let [stamp, freeAt, body]: [number, number, string] = JSON.parse(item.base?.S ?? '[0,0,""]');
    for (const { S = "" } of item.notes?.L?.slice(0, noteCount) ?? []) {
      const [nowUs, steps, lifeUs, note] = JSON.parse(S);
      stamp = Math.max(stamp + steps, nowUs);
      freeAt = Math.max(freeAt, stamp + lifeUs);
      body += `${note}${stamp};`;
    }
    return { format, stamp, freeAt, body };
  } catch {
    return unreadable;
  }
}

/** Returns the base that replaces the first `noteCount` notes, and a generation for it. */
export function compactedBase(item: Item, noteCount: number): { base: string; generation: string } {
  const { stamp, body } = rowOf(item, noteCount);
  // A body must end with a note.
  const lastNoteAt = body.lastIndexOf("\n");
  const snapshot = lastNoteAt === 0 ? "" : summarizeBody(body.slice(0, lastNoteAt)).snapshot;
  const compacted = snapshot + body.slice(lastNoteAt);
  const freeAt = Math.max(stamp, summarizeBody(compacted).keepUntilUs);
  return { base: JSON.stringify([stamp, freeAt, compacted]), generation: markOf(body) };
}

/** The unique end of a note or body. */
export function markOf(text: string): string {
  return text.slice(text.lastIndexOf("\t") + 1);
}
