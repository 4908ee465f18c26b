import { renameSync } from "node:fs";
import path from "node:path";
import { beforeAll, expect, test } from "vitest";
import { writeText } from "../../scripts/workspace.mjs";
import { STEP_MS_MAX, useApplication } from "./application.ts";

const { cwd, run } = useApplication([], ["ioredis@6", "esbuild", "webpack@5"]);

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

beforeAll(() => {
  writeText(path.join(cwd, "main.mjs"), PROGRAM);
  writeText(path.join(cwd, "lock-thread.mjs"), 'import "holdfast/thread";');
  writeText(path.join(cwd, "esbuild-esm/package.json"), '{ "type": "module" }');
});

test.for(Object.entries(BUILDS))(
  "a bundle by %s finds the thread in node_modules, or through workerFile",
  { timeout: STEP_MS_MAX },
  async ([folder, build]) => {
    await run(["-e", build]);
    const main = `${folder}/main.js`;
    expect(await run([main])).toBe("kept\n");

    const [modules, hidden] = [path.join(cwd, "node_modules"), path.join(cwd, "hidden")];
    renameSync(modules, hidden);
    using _restore = { [Symbol.dispose]: () => renameSync(hidden, modules) };
    expect(await run([main])).toMatch(/^CONFIG_INVALID .* as workerFile/);
    expect(await run([main, `${folder}/lock-thread.js`])).toBe("kept\n");
  },
);
