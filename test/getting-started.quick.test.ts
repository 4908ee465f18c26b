import { exec } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { rootFolder } from "../scripts/workspace.mjs";
import { type RedisServer, startRedis } from "../tools/test-servers/dist/index.js";

/** Follows the manual's path in one new project, which has only what page 1 installs: `holdfast` and ioredis. */
const read = (page: string) => readFileSync(path.join(rootFolder, "docs", page), "utf8");
const steps = [...read("README.md").matchAll(/^\d+\. \[[^\]]+\]\(([^)]+)\)/gm)];
const [, ...pagesAfterInstallation] = steps.map(([, page = ""]) => page);
const BLOCK = /^```(?<info>.*)\n(?<text>[\s\S]*?)^```$/gm;

const project = mkdtempSync(path.join(tmpdir(), "holdfast-my-app-"));
let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
  const modules = path.join(project, "node_modules");
  for (const part of ["package.json", "dist"]) {
    cpSync(path.join(rootFolder, part), path.join(modules, "holdfast", part), { recursive: true });
  }
  const driver = path.join(rootFolder, "packages/redis/node_modules/ioredis");
  symlinkSync(driver, path.join(modules, "ioredis"), "junction");
});

afterAll(async () => {
  rmSync(project, { recursive: true });
  await server?.stop();
});

async function run(command: string, variables = {}): Promise<string> {
  const env = { PATH: process.env["PATH"], ...variables };
  const { stdout, stderr } = await promisify(exec)(command, { cwd: project, env });
  expect(stderr, command).toBe("");
  return stdout;
}

test("the path has ten pages", () => expect(steps).toHaveLength(10));

test.each(pagesAfterInstallation)("the examples of %s run after those before it", async (page) => {
  let output = "";
  for (const { groups } of read(page).matchAll(BLOCK)) {
    const info = groups?.["info"];
    const text = groups?.["text"]?.replaceAll("redis://localhost:6379", server.url) ?? "";
    if (info === "js app") {
      writeFileSync(path.join(project, text.slice("// ".length, text.indexOf("\n"))), text);
    } else if (info === "js") {
      writeFileSync(path.join(project, "first.mjs"), text);
      output = await run("node first.mjs", { HOLDFAST_URL: "memory:" });
    } else if (info === "sh") {
      const commands = text.replace("npm install ioredis\n", "").trim().split("\n");
      for (const command of commands) expect(await run(command)).not.toBe("");
    } else if (info === "text") expect(output).toBe(text);
    else expect(info, "Node.js cannot run this block").toBe("sql");
  }
});
