import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { rootFolder } from "../../scripts/workspace.mjs";
import { startRedis } from "../../tools/test-servers/dist/index.js";

const read = (page: string) => readFileSync(path.join(rootFolder, "docs", page), "utf8");
const HOSTS = ["a", "b", "c"];

const folder = mkdtempSync(path.join(tmpdir(), "holdfast-guides-"));

afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("the crontab runs its job on one of three hosts, and exits silently on the others", async () => {
  const page = read("lock-types/scheduled-jobs.md");
  const [, line] = /^0 3 \* \* \* cd \/srv\/app && (.+)$/m.exec(page) ?? [];
  if (line === undefined) throw new Error("there is no line for a crontab");
  const programs = path.join(folder, "node_modules", ".bin");
  mkdirSync(programs, { recursive: true });
  const command = path.join(rootFolder, "packages", "cli", "dist", "main.js");
  symlinkSync(command, path.join(programs, "holdfast"));
  chmodSync(command, 0o755);
  writeFileSync(path.join(folder, "package.json"), "{}");
  // The job runs until the test creates the file `go`.
  const job = "#!/bin/sh\necho ran >> runs\nuntil [ -e go ]; do sleep 0.05; done\n";
  writeFileSync(path.join(folder, "report.sh"), job, { mode: 0o755 });
  const server = await startRedis();
  try {
    const env = { PATH: process.env["PATH"], HOLDFAST_URL: server.url };
    let endedCount = 0;
    const hosts = HOSTS.map(() => {
      const host = spawn("sh", ["-c", `${line} 2>&1`], { cwd: folder, env });
      host.once("close", () => {
        endedCount += 1;
      });
      return { ended: once(host, "close"), said: host.stdout.toArray() };
    });
    await expect.poll(() => endedCount, { timeout: 15_000 }).toBe(HOSTS.length - 1);
    writeFileSync(path.join(folder, "go"), "");
    for (const { ended, said } of hosts) {
      expect(await ended).toEqual([0, null]);
      expect(await said).toEqual([]);
    }
    // A host whose clock is slightly behind.
    const [late] = await once(spawn("sh", ["-c", line], { cwd: folder, env }), "close");
    expect(late).toBe(0);
    expect(readFileSync(path.join(folder, "runs"), "utf8")).toBe("ran\n");
  } finally {
    await server.stop();
  }
});
