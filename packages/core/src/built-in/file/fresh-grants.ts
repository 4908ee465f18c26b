import type { Claim } from "../../provider/provider.ts";
import { removeRecord } from "./record-removal.ts";

/** Bounds the memory for grants that expire or are detached instead of being released. */
const COUNT_MAX = 4_096;

interface FreshGrant {
  readonly name: string;
  readonly file: string;
  readonly validUntilMs: number;
}

/**
 * The grants of one provider that were never renewed. Releasing such a grant only removes its file.
 *
 * A release commits only to make a concurrent renewal fail, and these grants have none. Another process needs a ticket
 * to renew a lock, and a detached lock must be adopted, and thereby renewed, before it can be released here.
 */
export class FreshGrants {
  readonly #byHolderId = new Map<string, FreshGrant>();

  add(holderId: string, grant: FreshGrant): void {
    if (this.#byHolderId.size >= COUNT_MAX) this.#byHolderId.clear();
    this.#byHolderId.set(holderId, grant);
  }

  forget(holderId: string): void {
    this.#byHolderId.delete(holderId);
  }

  /** Returns false if the grant is unknown, has expired, or its file is gone. The caller must then list the records. */
  release({ name, holderId }: Claim, nowMs: number): boolean {
    const grant = this.#byHolderId.get(holderId);
    this.forget(holderId);
    if (grant?.name !== name || nowMs >= grant.validUntilMs) return false;
    return removeRecord(grant.file);
  }
}
