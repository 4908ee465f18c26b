import { renameSync } from "node:fs";
import path from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { writeText } from "../../scripts/workspace.mjs";
import { STEP_MS_MAX, useApplication } from "./application.ts";

const { cwd, run } = useApplication([], ["ioredis@5", "esbuild", "webpack@5"]);

const PROGRAM = `import { connectLocks } from "holdfast";
async function main() {
  const locks = await connectLocks(undefined, { ttlMs: 3000, blockedMsMax: 60000, workerFile: process.argv[2] });
  await locks.using("a", () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4000));
  await locks.close();
  return "kept";
}
main().then(console.log, (error) => console.log(error.code, error.message));`;

const ENTRIES = { main: "./main.mjs", "lock-thread": "./lock-thread.mjs" };
const REQUIRE =
  "import { createRequire as forBundle } from 'node:module'; const require = forBundle(import.meta.url);";

function esbuild(options: object): string {
  const common = { entryPoints: ENTRIES, bundle: true, platform: "node", logLevel: "error" };
  return `require("esbuild").buildSync(${JSON.stringify({ ...common, ...options })})`;
}

/** The program that builds each bundle, by its output folder. */
const BUILDS = {
  "esbuild-cjs": esbuild({ outdir: "esbuild-cjs" }),
  "esbuild-esm": esbuild({ outdir: "esbuild-esm", format: "esm", banner: { js: REQUIRE } }),
  webpack: `require("webpack")({
    entry: ${JSON.stringify(ENTRIES)}, target: "node", mode: "production", optimization: { minimize: false },
    output: { path: require("path").resolve("webpack") },
  }, (error, stats) => { if (error || stats.hasErrors()) throw error ?? stats.toString("errors-only"); })`,
};

beforeAll(async () => {
  writeText(path.join(cwd, "main.mjs"), PROGRAM);
  writeText(path.join(cwd, "lock-thread.mjs"), 'import "holdfast/thread";');
  writeText(path.join(cwd, "esbuild-esm/package.json"), '{ "type": "module" }');
  for (const program of Object.values(BUILDS)) await run(["-e", program]);
}, STEP_MS_MAX);

describe.each(Object.keys(BUILDS))("a bundle by %s", (folder) => {
  test("finds the thread in node_modules", async () => {
    expect(await run([`${folder}/main.js`])).toBe("kept\n");
  });

  test("needs workerFile without node_modules", async () => {
    const [modules, hidden] = [path.join(cwd, "node_modules"), path.join(cwd, "hidden")];
    renameSync(modules, hidden);
    using _restore = { [Symbol.dispose]: () => renameSync(hidden, modules) };
    expect(await run([`${folder}/main.js`])).toMatch(/^CONFIG_INVALID .* as workerFile/);
    expect(await run([`${folder}/main.js`, `${folder}/lock-thread.js`])).toBe("kept\n");
  });
});
