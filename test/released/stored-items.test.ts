import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { replay } from "../../packages/core/dist/built-in/lease-table/rows/row-format.js";
import type { StoredRow } from "../../packages/core/dist/lease-table.js";
import { compactedBase, type Item, rowOf } from "../../packages/dynamodb/dist/item-format.js";
import {
  fromLease,
  type LeaseObject,
  toLease,
} from "../../packages/kubernetes/dist/lease-object.js";

/**
 * DynamoDB items and Kubernetes Leases that 0.2.0 wrote, with what that release reads from them. Versions that read
 * them differently can both grant a lock, so never update these records: introduce a new format instead.
 */
interface Recorded {
  readonly title: string;
  readonly name: string;
  readonly stamp: number;
  readonly freeAt: number;
  readonly state: unknown;
}

const ITEMS = recordsOf<{ item: Item }>("dynamodb");
const LEASES = recordsOf<{ lease: LeaseObject & { metadata: { name: string; labels: object } } }>(
  "kubernetes",
);

function recordsOf<Stored>(backend: string): readonly (Recorded & Stored)[] {
  const file = new URL(`stored/${backend}-format-1.json`, import.meta.url);
  return JSON.parse(readFileSync(file, "utf8"));
}

function contentOf({ format, stamp, freeAt, body }: StoredRow) {
  return { format, stamp, freeAt, state: replay(body).view.state };
}

describe.each(ITEMS)(
  "a DynamoDB item of format 1 with $title",
  ({ item, stamp, freeAt, state }) => {
    test("is read as its writer read it", () => {
      expect(contentOf(rowOf(item))).toEqual({ format: 1, stamp, freeAt, state });
    });

    test("keeps its state when it is compacted", () => {
      const { base } = compactedBase(item, item.notes?.L?.length ?? 0);
      const compacted = contentOf(rowOf({ ...item, base: { S: base }, notes: { L: [] } }));
      expect([compacted.stamp, compacted.state]).toEqual([stamp, state]);
    });
  },
);

describe.each(LEASES)(
  "a Kubernetes Lease of format 1 with $title",
  ({ name, lease, stamp, freeAt, state }) => {
    test("is read as its writer read it", () => {
      const read = fromLease(lease);
      expect(read.name).toBe(name);
      expect(contentOf(read.row)).toEqual({ format: 1, stamp, freeAt, state });
    });

    test("is written back with the same name, labels and annotations", () => {
      const { row, version } = fromLease(lease);
      const { name: objectName, labels, annotations } = lease.metadata;
      expect(toLease(name, row, version)).toMatchObject({
        metadata: { name: objectName, labels, annotations },
      });
    });
  },
);
