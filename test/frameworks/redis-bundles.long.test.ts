import { readFileSync, renameSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { writeText } from "../../scripts/workspace.mjs";
import { STEP_MS_MAX, useApplication } from "./application.ts";

// The size limit includes ioredis, so its version is fixed. Otherwise, its growth would count as Holdfast's.
const { cwd, run } = useApplication([], ["ioredis@6.0.0", "redis@6", "esbuild"]);

const BUNDLE_BYTES_MAX = 600_000;
const LOCK = `locks.using("a", () => "locked").then(async (text) => { await locks.close(); console.log(text); process.exit(); });`;

/** Bundles a program, runs it without `node_modules`, and returns its size in bytes. */
async function bundleAndRun(file: string, program: string, external: string[] = []) {
  writeText(path.join(cwd, file), program);
  const outfile = `out/${file}.cjs`;
  const options = { entryPoints: [file], outfile, external, bundle: true, minify: true };
  const build = JSON.stringify({ ...options, platform: "node", logLevel: "error" });
  await run(["-e", `require("esbuild").buildSync(${build})`]);
  const [modules, hidden] = [path.join(cwd, "node_modules"), path.join(cwd, "hidden")];
  renameSync(modules, hidden);
  using _restore = { [Symbol.dispose]: () => renameSync(hidden, modules) };
  expect(await run([outfile])).toBe("locked\n");
  return readFileSync(path.join(cwd, outfile)).length;
}

function withClient(entry: string): string {
  return `import { createLocks } from "holdfast"; import { redis } from "${entry}"; import { Redis } from "ioredis";
    const locks = createLocks({ provider: redis({ client: new Redis(process.env.REDIS_URL) }) }); ${LOCK}`;
}

describe("an esbuild bundle with both Redis drivers installed", { timeout: STEP_MS_MAX }, () => {
  test("leaves out node-redis if the program imports holdfast/redis/client", async () => {
    const size = await bundleAndRun("client.mjs", withClient("holdfast/redis/client"));
    expect(size).toBeLessThanOrEqual(BUNDLE_BYTES_MAX);
  });

  test("leaves out node-redis if it is marked as external", async () => {
    const size = await bundleAndRun("external.mjs", withClient("holdfast/redis"), ["redis"]);
    expect(size).toBeLessThanOrEqual(BUNDLE_BYTES_MAX);
  });

  test.for(["ioredis", "redis"])("opens a URL through %s", async (driver) => {
    await bundleAndRun(
      `${driver}-url.mjs`,
      `import { createLocks } from "holdfast"; import { redis } from "holdfast/redis";
      const locks = createLocks({ provider: redis({ url: process.env.REDIS_URL, driver: "${driver}" }) }); ${LOCK}`,
    );
  });

  test("opens a URL through connectLocks", async () => {
    await bundleAndRun(
      "connect.mjs",
      `import { connectLocks } from "holdfast"; connectLocks().then((locks) => { ${LOCK} });`,
    );
  });
});
