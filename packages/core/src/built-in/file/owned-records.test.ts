import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { systemClock } from "../../time/clock.ts";
import { admits } from "./admission.ts";
import { hashOf } from "./lock-record.ts";
import { acquireOwned, extendOwned } from "./owned-records.ts";
import { RecordStore, type StoredRecord } from "./record-store.ts";

const OWNER = { holder: hashOf("owner"), units: 0, ttlMs: 60_000 };
const OTHER = { ...OWNER, holder: hashOf("other") };
const isFree = (records: readonly StoredRecord[]): boolean => admits(records, undefined, undefined);

function openStore(): RecordStore {
  const root = mkdtempSync(path.join(tmpdir(), "holdfast-owned-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return new RecordStore(root, "cart", systemClock);
}

test("G-01 an owner's uncommitted record does not grant a lock that another holder has", () => {
  const store = openStore();
  const otherToken = store.acquire(OTHER, isFree) as bigint;
  const [held] = store.list();
  // A request of the owner read the same version, and was paused between its write and its commit.
  const provisional = `${OWNER.holder.slice(0, 16)}${"1".repeat(16)}`;
  writeFileSync(store.fileOf({ ...(held as StoredRecord), holder: provisional }), "");
  // Another was paused while it extended an earlier grant.
  const copy = { ...(held as StoredRecord), holder: OWNER.holder, token: otherToken - 1n };
  writeFileSync(store.fileOf(copy), "");
  expect(acquireOwned(store, OWNER, isFree)).toBeUndefined();
  expect(extendOwned(store, OWNER)).toBeUndefined();
});

test("G-04 after a conflict, an owner gets a higher token and leaves one record", () => {
  const store = openStore();
  let tokenDuringAttempt: bigint | undefined;
  let isInterrupted = false;
  const token = acquireOwned(store, OWNER, (records) => {
    // Between this listing and the commit, another holder comes and goes.
    if (!isInterrupted) {
      isInterrupted = true;
      tokenDuringAttempt = store.acquire(OTHER, isFree);
      store.release(() => true);
    }
    return isFree(records);
  });
  expect(token).toBeGreaterThan(tokenDuringAttempt as bigint);
  expect(store.list().map(({ holder }) => holder)).toEqual([OWNER.holder]);
});
