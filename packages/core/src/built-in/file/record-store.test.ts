import fs, { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { beforeEach, describe, expect, test, vi } from "vitest";
import {
  applySpies,
  modelPlatform,
  temporaryFolder,
} from "../../../test/file/modelled-platform.ts";
import { manualClock } from "../../time/manual-clock.ts";
import { RecordStore } from "./record-store.ts";

const TTL_MS = 1_000;
const clock = manualClock();
const real = { ...fs };
let root = "";
let store: RecordStore;

beforeEach(() => {
  root = temporaryFolder();
  store = new RecordStore(root, "orders", clock);
});

function request(digit: string) {
  return { holder: digit.repeat(32), units: 0, ttlMs: TTL_MS };
}

function acquire(digit: string): bigint | undefined {
  return store.acquire(request(digit), (records) => records.length === 0);
}

function files(): readonly string[] {
  return readdirSync(store.folder).filter((file) => file !== "turn");
}

/** Runs `other` once, as another process could, just before or after the next hard link is created. */
function aroundNextLink(when: "before" | "after", other: () => void): void {
  vi.spyOn(fs, "linkSync").mockImplementationOnce((from, to) => {
    if (when === "before") other();
    real.linkSync(from, to);
    if (when === "after") other();
  });
  applySpies();
}

describe.each([...new Set([process.platform, "win32" as const])])("the %s protocol", (platform) => {
  beforeEach(() => modelPlatform(platform));

  test.each([0, 1, 2])(
    "G-01 an acquire based on a stale listing fails after another grant and %i renewals",
    (count) => {
      const seen: number[] = [];
      const late = store.acquire(request("1"), (records) => {
        if (seen.push(records.length) === 1) {
          expect(acquire("2")).toBeDefined();
          for (let index = 0; index < count; index += 1) store.renew([request("2")]);
        }
        return records.length === 0;
      });
      expect([late, seen, files().length]).toEqual([undefined, [0, 1], 1]);
    },
  );

  test.each(["before", "after"] as const)(
    "G-01 G-03 a lock stays held if a concurrent renewal runs %s its own renewal creates the hard link",
    (when) => {
      const token = acquire("1");
      clock.stall(TTL_MS / 2);
      aroundNextLink(when, () => store.renew([request("1")]));
      expect(store.renew([request("1")])).toEqual([token]);
      clock.stall(TTL_MS * 0.75);
      expect(store.list()).toMatchObject([{ token }]);
    },
  );

  test("a batch renewal that conflicts with a release renews only the remaining holders", () => {
    const requests = ["1", "2", "3"].map(request);
    const tokens = requests.map((each) => store.acquire(each, () => true));
    aroundNextLink("after", () => store.release(({ token }) => token === tokens[0]));
    expect(store.renew(requests)).toEqual([undefined, tokens[1], tokens[2]]);
    expect(files()).toHaveLength(2);
  });

  test("G-04 tokens rise, also after the counter or the whole shard is deleted", () => {
    let previous = 0n;
    for (const deleted of ["nothing", "turn", ".", "nothing"]) {
      const token = acquire("1") ?? 0n;
      expect(token).toBeGreaterThan(previous);
      previous = token;
      store.release(() => true);
      rmSync(path.join(store.folder, deleted), { recursive: true, force: true });
    }
  });

  test.each([-5_000, 5_000])(
    "G-04 a new token exceeds both the clock and a stored counter that is %i ms from the clock",
    (shiftMs) => {
      const stored = BigInt((clock.wallMs() + shiftMs) * 1_000);
      const counter = path.join(store.folder, "turn");
      mkdirSync(counter, { recursive: true });
      writeFileSync(path.join(counter, String(stored)), "");
      const token = acquire("1");
      expect(token).toBeGreaterThan(stored);
      expect(token).toBeGreaterThanOrEqual(clock.wallMs() * 1_000);
      expect(readdirSync(counter)).toEqual([String(token)]);
    },
  );

  test("an empty counter folder is initialized again", () => {
    mkdirSync(path.join(store.folder, "turn"), { recursive: true });
    expect(acquire("1")).toBeDefined();
    expect(files()).toHaveLength(1);
  });

  test("G-08 listing removes the expired records of other locks in the shard", () => {
    acquire("1");
    clock.stall(TTL_MS * 2);
    Array.from({ length: 2_000 }, (_, index) => new RecordStore(root, `n${index}`, clock))
      .find(({ folder }) => folder === store.folder)
      ?.list();
    expect(files()).toEqual([]);
  });
});

describe("on Windows", () => {
  beforeEach(() => modelPlatform("win32"));

  test("G-01 only one process commits even if two renames of the same file both succeed", () => {
    vi.spyOn(fs, "renameSync").mockImplementation((from, to) => {
      const folder = path.dirname(String(from));
      real.renameSync(path.join(folder, readdirSync(folder)[0] ?? ""), to);
    });
    applySpies();
    const late = store.acquire(
      request("1"),
      (records) => records.length === 0 && acquire("2") !== undefined,
    );
    expect([late, files().length]).toEqual([undefined, 1]);
  });

  test.each(["EPERM", "EBUSY"])("%s is retried, and is transient if it persists", (code) => {
    const fail = () => {
      throw Object.assign(new Error(`${code}: open`), { code });
    };
    const write = vi.spyOn(fs, "writeFileSync").mockImplementationOnce(fail);
    vi.spyOn(fs, "unlinkSync").mockImplementationOnce(fail);
    applySpies();
    expect(acquire("1")).toBeDefined();
    expect(store.release(() => true)).toBe(true);
    write.mockImplementation(fail);
    expect(() => acquire("2")).toThrow(
      expect.objectContaining({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" }),
    );
  });
});

test("G-01 on Windows, a loser does not take its removed record for a grant while it is still listed", () => {
  modelPlatform("win32");
  vi.spyOn(fs, "unlinkSync").mockReturnValue(undefined);
  applySpies();
  let winner: bigint | undefined;
  const loser = store.acquire(request("1"), (records) => {
    winner ??= acquire("2");
    return records.length === 0;
  });
  expect([typeof winner, loser]).toEqual(["bigint", undefined]);
});
