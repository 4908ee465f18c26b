import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, test } from "vitest";
import { Installations } from "../released/installations.ts";

const installations = new Installations();
afterAll(() => installations.remove());
const project = installations.folderOf("current");
const cli = path.join(installations.packageOf("current", "holdfast"), "dist", "cli.js");

/** Prints the thread that creates the provider. A worker's `console.log` could arrive after the exit. */
const BACKEND = `{ options: {}, create({ clock }) {
  const { isMainThread } = process.getBuiltinModule("node:worker_threads");
  process.getBuiltinModule("node:fs").writeSync(1, isMainThread ? "main " : "worker ");
  return memory({ clock });
} }`;

async function node(cwd: string, ...args: string[]): Promise<string> {
  const env = { ...process.env, HOLDFAST_URL: "" };
  return (await promisify(execFile)(process.execPath, args, { cwd, env })).stdout;
}

describe.each([
  {
    extension: "mjs",
    imports: 'import { connectLocks, memory } from "holdfast";',
    exports: `export const holdfastBackend = ${BACKEND};`,
  },
  {
    extension: "cjs",
    imports: 'const { connectLocks, memory } = require("holdfast");',
    // Node.js does not detect this as a named export.
    exports: `module.exports = { holdfastBackend: ${BACKEND} };`,
  },
])("a backend in a project's .$extension file", ({ extension, imports, exports }) => {
  const folder = path.join(project, `my app #${extension}`);
  const subfolder = path.join(folder, "jobs");
  const configFile = path.join(folder, "holdfast.config.json");
  const config = { schemes: { mine: `./mine.${extension}` }, backends: { main: "mine:" } };
  mkdirSync(subfolder, { recursive: true });
  writeFileSync(configFile, JSON.stringify(config));
  writeFileSync(path.join(folder, `mine.${extension}`), imports + exports);

  test.each([
    [{}, "main locked\n"],
    [{ blockedMsMax: 10_000 }, "main worker locked\n"],
  ])("works in connectLocks from a subfolder, with %j", async (options, output) => {
    const program = `connectLocks(undefined, ${JSON.stringify(options)}).then(async (locks) => {
      await locks.using("job", () => console.log("locked"));
      await locks.close();
    });`;
    writeFileSync(path.join(subfolder, `job.${extension}`), imports + program);
    expect(await node(subfolder, `job.${extension}`)).toBe(output);
  });

  test("works in holdfast run from outside the project", async () => {
    const args = ["run", "--config", configFile, "job", "--", "echo", "locked"];
    expect(await node(installations.folder, cli, ...args)).toBe("main locked\n");
  });
});
