import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { UsageError } from "@holdfast/command-line";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parseCommandLine, type Selection } from "./command-line.ts";
import { neededServers } from "./needed-servers.ts";

const THIS_FILE = fileURLToPath(import.meta.url);

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), "holdfast-chaos-"));
});

afterAll(() => rmSync(folder, { recursive: true }));

function parseRun(...args: readonly string[]): Selection {
  const commandLine = parseCommandLine(args);
  if (commandLine.command !== "run") throw new Error(`parsed as ${commandLine.command}`);
  return commandLine.selection;
}

describe("accepted command lines", () => {
  test("the default is Holdfast on one Redis server for one minute, with all faults", () => {
    const { fixture, ...rest } = parseRun();
    expect(fixture.id).toBe("redis");
    expect(rest).toEqual({
      subject: "holdfast",
      minutes: 1,
      seed: undefined,
      processCount: 4,
      faults: undefined,
      jsonFile: undefined,
      htmlFile: undefined,
      historyFolder: undefined,
    });
  });

  test("every flag is parsed, and a leading -- is ignored", () => {
    const json = path.join(folder, "a.json");
    const history = path.join(folder, "new");
    const selection = parseRun(
      "--",
      "--backend",
      "etcd",
      "--minutes",
      "0.5",
      "--seed=0",
      "--processes",
      "2",
      "--faults",
      "server-paused, worker-killed",
      "--json",
      json,
      "--history",
      history,
    );
    expect(selection).toMatchObject({ minutes: 0.5, seed: 0, processCount: 2, jsonFile: json });
    expect(selection.fixture.id).toBe("etcd");
    expect(selection.historyFolder).toBe(history);
    // Faults are in --list order, not in command-line order.
    expect(selection.faults?.map(({ id }) => id)).toEqual(["worker-killed", "server-paused"]);
  });

  test("a peer can be a module path", () => {
    expect(parseRun("--peer", THIS_FILE).subject).toBe(THIS_FILE);
  });

  test("--help and --list run nothing", () => {
    expect(parseCommandLine(["--help"])).toEqual({ command: "help" });
    expect(parseCommandLine(["-h"])).toEqual({ command: "help" });
    expect(parseCommandLine(["--list"])).toEqual({ command: "list" });
  });
});

describe("invalid command lines are rejected with a remedy", () => {
  test.each([
    [["--backend", "abacus"], /--backend takes one of file, redis, /],
    [["--minutes", "0"], /--minutes takes a number from 0.05 to 10000, not "0"/],
    [["--minutes", "soon"], /--minutes takes a number/],
    [["--seed", "1.5"], /--seed takes a whole number/],
    [["--seed", "-1"], /--seed takes a whole number from 0 .*, not "-1"/],
    [["--processes", "0"], /--processes takes a whole number from 1/],
    [["--peer", "nobody"], /--peer: unknown library "nobody" on redis; expected one of holdfast/],
    [["--peer", "./no/such/file.mjs"], /--peer names a file that does not exist/],
    [["--faults", "rain"], /--faults: unknown fault "rain"; expected one of worker-killed/],
    [["--json", "/no/such/folder/a.json"], /--json cannot write .* its folder does not exist/],
    [["--html", tmpdir()], /--html takes a file, and .* is a folder/],
    [["redis"], /unexpected argument "redis"; flags are --backend/],
    [["--minute", "1"], /unknown flag --minute; did you mean --minutes\? Flags are --backend/],
  ] as const)("rejects %j", (args, message) => {
    const parse = (): unknown => parseCommandLine(args);
    expect(parse).toThrow(UsageError);
    expect(parse).toThrow(message);
  });

  test("--history rejects a folder that is not empty", () => {
    writeFileSync(path.join(folder, "something"), "");
    expect(() => parseCommandLine(["--history", folder])).toThrow(/new or empty/);
  });
});

test.each([
  [[], ["redis"]],
  [["--backend", "redlock"], ["redis"]],
  [["--backend", "etcd"], ["etcd"]],
  [["--backend", "file"], []],
  [["--list"], []],
  [["--backend", "mongo"], []],
])("%j needs the servers %j", (args, servers) => {
  expect(neededServers(args)).toEqual(servers);
});
