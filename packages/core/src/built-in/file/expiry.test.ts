import fs, { statSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { applySpies, temporaryFolder } from "../../../test/file/modelled-platform.ts";
import { systemClock } from "../../time/clock.ts";
import { Expiry } from "./expiry.ts";
import { formatRecord, type LockRecord, parseRecord } from "./lock-record.ts";
import * as ownerProcess from "./owner-process.ts";

const TTL_MS = 10_000;
const DAY_MS = 86_400_000;
/** Stands in for a record's file, of which only the ctime is read. */
const FILE = import.meta.filename;

function expiryAt(bootMs: number, ageMs = 0): Expiry {
  const wallMs = () => statSync(FILE).ctimeMs + ageMs;
  return new Expiry({ ...systemClock, bootMs: () => bootMs, wallMs });
}

function heldSince(bootMs: number, ttlMs = TTL_MS): LockRecord {
  return { token: 7n, holder: "1".repeat(32), units: 0, ...expiryAt(bootMs).after(ttlMs) };
}

function isHeld(record: LockRecord, bootMs: number, ageMs = 0): boolean {
  return expiryAt(bootMs, ageMs).remainingMs(record, FILE) > 0;
}

function modelBootId(id: string): void {
  const spy = vi.spyOn(ownerProcess, "bootId").mockReturnValue(id);
  onTestFinished(() => spy.mockRestore());
}

test("G-01 a record lasts for its whole TTL, however the clock rounds", () => {
  for (const bootMs of [0, 0.001, 4_661_320.000_000_001, 4_661_329.999, 123_456_789.5]) {
    const held = [-10, 0, TTL_MS, TTL_MS + 21].map((ms) => isHeld(heldSince(bootMs), bootMs + ms));
    expect(held).toEqual([true, true, true, false]);
  }
});

test("G-08 a record from an earlier boot has expired, whatever its TTL", ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux");
  const record = { ...heldSince(500_000, DAY_MS), clockId: "abad1dea" };
  expect(isHeld(record, 30_000, 90_000)).toBe(false);
  expect(isHeld(record, 500_000, 560_000)).toBe(false);
});

test("G-01 a record of a container with its own boot id lasts for its TTL", ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux");
  const record = { ...heldSince(500_000), clockId: "abad1dea" };
  // The reader has the same uptime, has just started, or has run for much longer.
  for (const bootMs of [509_000, 1_000, DAY_MS]) {
    expect(isHeld(record, bootMs, 9_000)).toBe(true);
    expect(isHeld(record, bootMs + 1_100, 10_100)).toBe(false);
  }
});

test("G-01 a record written by a process without access to the uptime expires by its age", () => {
  const record = { ...heldSince(500_000), clockId: "f" };
  expect([9_000, 10_100].map((ageMs) => isHeld(record, DAY_MS, ageMs))).toEqual([true, false]);
});

test.each([
  { writer: "a Mac", reader: "its container", clockId: "0", readerBootId: "abad1dea" },
  { writer: "a container", reader: "its Mac", clockId: "abad1dea", readerBootId: "" },
])(
  "G-01 a record of $writer lasts for its TTL in $reader, which has another uptime",
  ({ clockId, readerBootId }) => {
    modelBootId(readerBootId);
    const record = { ...heldSince(500_000), clockId };
    for (const bootMs of [509_000, 1_000, DAY_MS]) {
      expect(isHeld(record, bootMs, 9_000)).toBe(true);
      expect(isHeld(record, bootMs + 1_100, 10_100)).toBe(false);
    }
  },
);

test("G-08 among processes without a boot id, a record expires by the uptime", () => {
  modelBootId("");
  const record = heldSince(500_000);
  expect([500_000, 30_000].map((bootMs) => isHeld(record, bootMs))).toEqual([true, false]);
});

test("G-01 G-08 with a whole-second uptime, a record expires on time even if the wall clock is set", ({
  skip,
}) => {
  skip(process.platform !== "linux", "needs Linux");
  const file = path.join(temporaryFolder(), "record");
  const time = { elapsedMs: 0, stepMs: 0 };
  const { readFileSync } = fs;
  vi.spyOn(fs, "readFileSync").mockImplementation((name, options) =>
    name === "/proc/uptime" ? "" : readFileSync(name, options),
  );
  vi.spyOn(fs, "lstatSync").mockReturnValue(
    Object.assign(statSync(FILE), { ctimeMs: DAY_MS + 0.5 }),
  );
  vi.spyOn(os, "uptime").mockImplementation(() => Math.floor(503.1 + time.elapsedMs / 1_000));
  vi.spyOn(process.hrtime, "bigint").mockImplementation(() =>
    BigInt((500_100 + time.elapsedMs) * 1e6),
  );
  vi.spyOn(Date, "now").mockImplementation(() => DAY_MS + time.elapsedMs + time.stepMs);
  applySpies();
  const writer = new Expiry(systemClock);
  const record = { ...heldSince(0), ...writer.after(TTL_MS) };
  writeFileSync(file, `\n${writer.clockLine()}`);
  const isHeldAfter = (elapsedMs: number, stepMs: number) => {
    Object.assign(time, { elapsedMs, stepMs });
    return new Expiry(systemClock).remainingMs(record, file) > 0;
  };
  const stepsMs = [0, 700, DAY_MS, -DAY_MS];
  expect(stepsMs.map((ms) => isHeldAfter(TTL_MS, ms))).toEqual([true, true, true, true]);
  expect(stepsMs.map((ms) => isHeldAfter(TTL_MS + 25, ms))).toEqual([false, false, false, true]);
  expect(isHeldAfter(TTL_MS + 2_000, -DAY_MS)).toBe(false);
});

test("unrelated files are not records", () => {
  const name = formatRecord(heldSince(1));
  expect(parseRecord(name)).toEqual(heldSince(1));
  expect(["turn", "", name.slice(1)].flatMap((each) => parseRecord(each) ?? [])).toEqual([]);
});
