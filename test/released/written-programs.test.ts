import { execFile } from "node:child_process";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { snippetsOf } from "../manual/snippet.ts";
import { serversOf, withServerUrls } from "../manual/snippet-servers.ts";
import { compile } from "./compile.ts";
import {
  BUNDLED_RELEASES,
  Installations,
  RELEASES,
  SCOPED_PACKAGES,
  type Version,
} from "./installations.ts";
import { writeTypeComparison } from "./type-comparison.ts";

/**
 * Code written for the released packages must compile and run with the current ones: the README examples, a third-party
 * provider, and the released conformance suite.
 */
type Suite = typeof import("../../packages/conformance/dist/index.js");
type Provider = { tableHarness(): Parameters<Suite["factsOf"]>[0] };

const RUN_MS_MAX = 20_000;
/** One or two fast cases from each group. */
const CASES = [
  "exclusion-race",
  "fencing-over-break",
  "renewal-batch",
  "renewal-in-background",
  "release-in-doubt-first",
  "inspect-states",
  "loss-announced",
  "using-errors",
  "waiting-granted",
  "waiting-with-notice",
  "abort-at-every-message",
  "hand-over-adopted",
  "unknown-own-residue",
  "close-releases",
  "events-of-a-life",
];

/** Programs in `written` that implement, mock or wrap `Locks`, `Lease` and `ConnectedLocks`. */
const IMPLEMENTATIONS = ["own-locks", "wrapped-locks"];

/** Declares the placeholder module that the READMEs import. */
const STAND_IN = `declare module "my-provider" {
  import type { FencedProvider } from "@holdfast/core";
  export function myProvider(options: { readonly url: string }): FencedProvider;
}
`;

const installations = new Installations();
const programs = SCOPED_PACKAGES.flatMap((name) => {
  const readme = path.join(
    installations.packageOf("0.0.0-scoped", `@holdfast/${name}`),
    "README.md",
  );
  const blocks = snippetsOf(name, readFileSync(readme, "utf8"));
  // The JavaScript blocks are only fragments.
  const snippets = blocks.filter(({ language }) => language === "ts").map(withServerUrls);
  return snippets.map((snippet) => ({ ...snippet, module: `${name}-line-${snippet.line}` }));
});
/** The compiler errors of each separately compiled part. */
const errors: Record<string, readonly string[]> = {};

beforeAll(async () => {
  for (const { module, text } of programs) {
    writeFileSync(path.join(installations.folderOf("current"), `${module}.ts`), text);
  }
  writeFileSync(path.join(installations.folderOf("current"), "my-provider.d.ts"), STAND_IN);
  const provider = fileURLToPath(new URL("written/table-provider.ts", import.meta.url));
  copyFileSync(provider, path.join(installations.folderOf("core-upgraded"), "table-provider.ts"));
  for (const module of IMPLEMENTATIONS) {
    const source = fileURLToPath(new URL(`written/${module}.ts`, import.meta.url));
    copyFileSync(source, path.join(installations.folderOf("current"), `${module}.ts`));
  }
  errors["programs"] = await compile(installations.folderOf("current"));
  errors["provider"] = await compile(installations.folderOf("core-upgraded"));
});

afterAll(() => installations.remove());

test("released programs compile", () => {
  expect(programs.length).toBeGreaterThan(10);
  expect(errors["programs"]).toEqual([]);
});

test("a released provider compiles against the current core", () => {
  expect(errors["provider"]).toEqual([]);
});

test.each(RELEASES)("every export of %s still exists, with a compatible type", async (release) => {
  expect(await compile(writeTypeComparison(installations, release))).toEqual([]);
});

test.each(
  BUNDLED_RELEASES.flatMap(
    (release) =>
      [
        ["import", release],
        ["require", release],
      ] as const,
  ),
)("%s finds every value that %s exported", async (load, release) => {
  const manifest = path.join(installations.packageOf(release, "holdfast"), "package.json");
  const specifiers = Object.keys(JSON.parse(readFileSync(manifest, "utf8")).exports)
    .filter((entry) => !entry.endsWith(".json"))
    // Integrations load their framework. The type comparison covers their exports.
    .filter((entry) => entry !== "./nestjs" && entry !== "./opentelemetry")
    .map((entry) => path.posix.join("holdfast", entry));
  const program = `${JSON.stringify(specifiers)}.forEach(async (specifier) => {
    for (const [name, value] of Object.entries(await ${load}(specifier))) {
      console.log(specifier, name, typeof value);
    }
  });`;
  const exportsOf = async (version: Version) => {
    // The flag makes `require` load the CommonJS build.
    const args = ["--no-experimental-require-module", "--eval", program];
    const options = { cwd: installations.folderOf(version), timeout: RUN_MS_MAX };
    return (await promisify(execFile)(process.execPath, args, options)).stdout.split("\n");
  };
  const [released, current] = await Promise.all([exportsOf(release), exportsOf("current")]);
  expect(released).toContain("holdfast file function");
  // 0.1.0 also exposed a bundler helper, which its declarations do not contain.
  const declared = released.filter((line) => !line.includes(" _usingCtx "));
  expect(declared.filter((line) => !current.includes(line))).toEqual([]);
});

test("the released programs that need no server run", async () => {
  const alone = programs.filter((each) => each.kind === "run" && serversOf(each).length === 0);
  expect(alone.length).toBeGreaterThan(5);
  const imports = alone.map(({ module }) => `await import("./${module}.js");`).join("\n");
  const words = ["--unhandled-rejections=strict", "--input-type=module", "--eval", imports];
  const options = { cwd: installations.folderOf("current"), timeout: RUN_MS_MAX };
  await promisify(execFile)(process.execPath, words, options);
});

test.each(IMPLEMENTATIONS)("the assertions of the released program %s hold", async (module) => {
  const options = { cwd: installations.folderOf("current"), timeout: RUN_MS_MAX };
  const run = promisify(execFile)(process.execPath, [`${module}.js`], options);
  await expect(run).resolves.toMatchObject({ stderr: "" });
});

describe("a provider written for an earlier release passes that release's conformance suite", () => {
  const folder = installations.folderOf("core-upgraded");
  const load = (file: string) => import(pathToFileURL(path.join(folder, file)).href);
  test.each(CASES)("case %s", async (id) => {
    const suite: Suite = await load("node_modules/@holdfast/conformance/dist/index.js");
    const { tableHarness }: Provider = await load("table-provider.js");
    const found = suite.cases.find((each) => each.id === id);
    if (found === undefined) throw new Error(`there was no case ${id}`);
    const harness = tableHarness();
    const facts = await suite.factsOf(harness);
    expect(found.skip?.(facts)).toBeUndefined();
    // Raise the minimum TTL, because a lease with a shorter TTL can expire during a pause on a loaded machine.
    const capabilities = { ...facts.capabilities, ttlMsMin: 3_000 };
    await suite.runCase(found, { ...facts, capabilities }, harness);
  });
});
