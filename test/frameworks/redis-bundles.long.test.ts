import { renameSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { writeText } from "../../scripts/workspace.mjs";
import { STEP_MS_MAX, useApplication } from "./application.ts";

const { cwd, run } = useApplication([], ["ioredis@6", "redis@6", "esbuild"]);

/** Limits Holdfast's own share of a bundle, so that a driver's growth does not count. */
const HOLDFAST_BYTES_MAX = 400_000;
const LOCK = `locks.using("a", () => "locked").then(async (text) => { await locks.close(); console.log(text); process.exit(); });`;

type Shares = Record<string, { readonly bytesInOutput: number }>;

/** Bundles a program, runs it without `node_modules`, and returns the bytes that each input file contributes. */
async function bundleAndRun(file: string, program: string, external: string[] = []) {
  writeText(path.join(cwd, file), program);
  const outfile = `out/${file}.cjs`;
  const options = { entryPoints: [file], outfile, external, bundle: true, minify: true };
  const build = JSON.stringify({ ...options, platform: "node", logLevel: "error", metafile: true });
  const inputs = `require("esbuild").buildSync(${build}).metafile.outputs["${outfile}"].inputs`;
  const shares: Shares = JSON.parse(await run(["-p", `JSON.stringify(${inputs})`]));
  const [modules, hidden] = [path.join(cwd, "node_modules"), path.join(cwd, "hidden")];
  renameSync(modules, hidden);
  using _restore = { [Symbol.dispose]: () => renameSync(hidden, modules) };
  expect(await run([outfile])).toBe("locked\n");
  return shares;
}

function expectSmall(shares: Shares): void {
  const bytesOf = (name: string): number =>
    Object.entries(shares)
      .filter(([file]) => file.startsWith(`node_modules/${name}/`))
      .reduce((sum, [, { bytesInOutput }]) => sum + bytesInOutput, 0);
  expect(bytesOf("@redis")).toBe(0);
  expect(bytesOf("holdfast")).toBeGreaterThan(0);
  expect(bytesOf("holdfast")).toBeLessThanOrEqual(HOLDFAST_BYTES_MAX);
}

function withClient(entry: string): string {
  return `import { createLocks } from "holdfast"; import { redis } from "${entry}"; import { Redis } from "ioredis";
    const locks = createLocks({ provider: redis({ client: new Redis(process.env.REDIS_URL) }) }); ${LOCK}`;
}

describe("an esbuild bundle with both Redis drivers installed", { timeout: STEP_MS_MAX }, () => {
  test("leaves out node-redis if the program imports holdfast/redis/client", async () => {
    expectSmall(await bundleAndRun("client.mjs", withClient("holdfast/redis/client")));
  });

  test("leaves out node-redis if it is marked as external", async () => {
    expectSmall(await bundleAndRun("external.mjs", withClient("holdfast/redis"), ["redis"]));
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
