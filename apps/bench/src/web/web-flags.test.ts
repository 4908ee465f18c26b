import { resolve } from "node:path";
import { UsageError } from "@holdfast/command-line";
import { expect, test } from "vitest";
import { readWebFlags } from "./web-flags.ts";

const TOKEN = { HOLDFAST_BENCH_TOKEN: "long-enough-to-be-a-token" };

test("the default is a free port on loopback", () => {
  expect(readWebFlags(["--"], {})).toEqual({
    port: undefined,
    host: "127.0.0.1",
    token: undefined,
    folder: resolve(".holdfast/bench-web"),
    sources: [],
    sourceFlags: [],
  });
});

test("--host is accepted with a user-supplied token", () => {
  const args = ["--host", "0.0.0.0", "--port", "8080", "--url", "redis://one", "--url=redis://two"];
  expect(readWebFlags(args, TOKEN)).toMatchObject({
    port: 8080,
    host: "0.0.0.0",
    token: TOKEN.HOLDFAST_BENCH_TOKEN,
    sourceFlags: ["--url", "redis://one", "--url", "redis://two"],
  });
});

test("--help and -h request the help text", () => {
  expect(readWebFlags(["--help"], {})).toBeUndefined();
  expect(readWebFlags(["-h"], {})).toBeUndefined();
});

test.each([
  [["--host", "0.0.0.0"], {}, /--host allows remote access, .* set HOLDFAST_BENCH_TOKEN/],
  [["--host", "0.0.0.0"], { HOLDFAST_BENCH_TOKEN: "short" }, /takes 16 or more letters/],
  [[], { HOLDFAST_BENCH_TOKEN: "sixteen letters&more" }, /takes 16 or more letters/],
  [["--port", "http"], {}, /--port takes a whole number from 0 to 65535, not "http"/],
  [["--port", "65536"], {}, /--port takes/],
  [["--prot", "1"], {}, /unknown flag --prot; did you mean --port\?/],
  [["stray"], {}, /unexpected argument "stray"; flags are/],
  [["--url", "secret"], {}, /value 1 is not a URL/],
  [["redis://u:secret@one"], {}, /argument 1 is a URL; put --url before it/],
  [["--backend", "staging"], {}, /--backend needs --config/],
])("%j is rejected without echoing secrets", (args, env, message) => {
  expect(() => readWebFlags(args, env)).toThrow(UsageError);
  expect(() => readWebFlags(args, env)).toThrow(message);
  expect(() => readWebFlags(args, env)).not.toThrow(/secret/);
});
