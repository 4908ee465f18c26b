import type { ResourceReply, ResourceRequest } from "./resource-message.ts";

interface Content {
  token: bigint;
  value: number;
  writeCount: number;
  refusedCount: number;
}

/** The outcomes of the writes under one lock name. */
export interface WriteTally {
  readonly name: string;
  readonly accepted: number;
  readonly refused: number;
  /** Lost updates: accepted writes that another holder overwrote with a value based on an earlier read. */
  readonly lost: number;
}

/**
 * The resource that the locks protect: one counter per name, which holders increment with a read and a write. It stores
 * the highest token of an exclusive holder and rejects reads and writes with a lower token.
 */
export class FencedResource {
  readonly #contents = new Map<string, Content>();

  apply({ id, name, token, isShared, value }: ResourceRequest): ResourceReply {
    const content = this.#contentOf(name);
    const given = token === undefined ? content.token : BigInt(token);
    const isWrite = value !== undefined;
    if (given < content.token) {
      if (isWrite) content.refusedCount += 1;
      return { id, isAccepted: false, value: content.value };
    }
    if (isShared !== true) content.token = given;
    if (isWrite) {
      content.value = value;
      content.writeCount += 1;
    }
    return { id, isAccepted: true, value: content.value };
  }

  tallies(): readonly WriteTally[] {
    return [...this.#contents].map(([name, { value, writeCount, refusedCount }]) => ({
      name,
      accepted: writeCount,
      refused: refusedCount,
      lost: writeCount - value,
    }));
  }

  #contentOf(name: string): Content {
    const known = this.#contents.get(name);
    if (known !== undefined) return known;
    const content = { token: 0n, value: 0, writeCount: 0, refusedCount: 0 };
    this.#contents.set(name, content);
    return content;
  }
}
