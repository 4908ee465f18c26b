import fs, { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { applySpies } from "../../../test/modelled-platform.ts";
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

/** Commits the provisional record of one of the owner's requests. */
function commitProvisional(store: RecordStore, digit: string): StoredRecord {
  const holder = OWNER.holder.slice(0, 16) + digit.repeat(16);
  store.acquire({ ...OWNER, holder }, () => true);
  return store.list().find((record) => record.holder === holder) as StoredRecord;
}

test.each([
  ["lower", "before"],
  ["lower", "after"],
  ["higher", "before"],
  ["higher", "after"],
])(
  "G-04 an owner keeps its token if a concurrent request copies a %s token %s the grant",
  (rivalToken, when) => {
    const store = openStore();
    const [first, second] = [commitProvisional(store, "1"), commitProvisional(store, "2")];
    const [rival, own] = rivalToken === "lower" ? [first, second] : [second, first];
    // The rival listed no record of the owner, and is paused between its copy and its commit.
    const copy = (): void => {
      const file = store.fileOf({ ...rival, holder: OWNER.holder, ttlMs: OWNER.ttlMs - 1 });
      if (existsSync(rival.file)) writeFileSync(file, "");
    };
    const { linkSync } = fs;
    vi.spyOn(fs, "linkSync").mockImplementationOnce((from, to) => {
      if (when === "before") copy();
      linkSync(from, to);
    });
    applySpies();
    const token = extendOwned(store, OWNER, own.holder);
    if (when === "after") copy();
    expect(token).toBeDefined();
    expect(acquireOwned(store, OWNER, isFree)).toBe(token);
    expect(store.list()).toMatchObject([{ holder: OWNER.holder, token }]);
  },
);

test("an owner that commits first is granted the lock, even if the loser's record has a higher token", () => {
  const store = openStore();
  const own = commitProvisional(store, "1");
  writeFileSync(store.fileOf({ ...own, holder: OTHER.holder, token: own.token + 1n }), "");
  expect(extendOwned(store, OWNER, own.holder)).toBe(own.token);
});
