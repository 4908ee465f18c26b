import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { systemRandom } from "@holdfast/core";
import { ensureServers, processTree, skipNote } from "@holdfast/test-servers";
import { afterEach, beforeEach, expect, test } from "vitest";
import { leftoverProcesses } from "../../../scripts/leftover-processes.mjs";
import { Holdfast, holdfast, isAlive, MAIN, type RunOptions, start } from "./holdfast.ts";
import { CONTAINER_NOTE, canContain, containerWithout } from "./shells.ts";

const PAGE = readFileSync(new URL("../../../docs/reference/cli.md", import.meta.url), "utf8");
const [tini] = await ensureServers(["tini"]);
const hasTini = tini?.available === true;
const hasSystemd = spawnSync("systemd-analyze", ["--version"]).status === 0;

/** Prints each SIGTERM, and exits half a second after the first. */
const WORKER = `process.on("SIGTERM", () => { console.log("SIGTERM"); setTimeout(() => process.exit(0), 500); });
console.log("working"); setTimeout(() => {}, 60000);`;

/** Replaces `/srv/app`, a project that has installed Holdfast. */
let app: string;
let runId: string;
let options: RunOptions;

function writeProgram(file: string, script: string): void {
  writeFileSync(path.join(app, file), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

beforeEach(() => {
  app = mkdtempSync(path.join(tmpdir(), "holdfast-recipe-"));
  mkdirSync(path.join(app, "node_modules", ".bin"), { recursive: true });
  mkdirSync(path.join(app, "bin"));
  symlinkSync(process.execPath, path.join(app, "bin", "node"));
  writeProgram("node_modules/.bin/holdfast", `exec node '${MAIN}' "$@"`);
  writeFileSync(path.join(app, "worker.js"), WORKER);
  const config = { backends: { main: `file://${app}/locks` } };
  writeFileSync(path.join(app, "holdfast.config.json"), JSON.stringify(config));
  runId = systemRandom.holderId();
  options = {
    cwd: app,
    env: { HOLDFAST_RUN_ID: runId, PATH: `${app}/bin:${process.env["PATH"]}` },
  };
});

afterEach(async () => {
  await leftoverProcesses(runId);
  rmSync(app, { recursive: true });
});

/** Returns the code block under a heading of the page, with the paths of the test's project. */
function recipe(heading: string): string {
  const block = new RegExp(`^### ${heading}\\n[^]*?\`\`\`\\w+\\n([^\`]+)`, "m");
  return capture(PAGE, block).replaceAll("/srv/app", app).replace("/usr/local/bin", `${app}/bin`);
}

function capture(text: string, pattern: RegExp): string {
  const found = pattern.exec(text)?.[1];
  if (found === undefined) throw new Error(`The page has no text that matches ${pattern}.`);
  return found;
}

async function isHeld(name: string): Promise<boolean> {
  return JSON.parse((await holdfast(["inspect", name, "--json"], options)).stdout).held;
}

test("the crontab skips its job silently while the previous run is working", async () => {
  const crontab = recipe("cron");
  const variables = [capture(crontab, /^(PATH=.+)$/m), `HOLDFAST_RUN_ID=${runId}`];
  const line = capture(crontab, /^(?:\S+ ){5}(.+)$/m);
  // cron would replace it with a line break.
  expect(line).not.toContain("%");
  writeProgram("sync.sh", "echo working; read -r line");
  const tick = () => new Holdfast("env", ["-i", ...variables, "/bin/sh", "-c", line], { cwd: "/" });
  const first = tick();
  await first.prints("working");
  expect(await tick().finished()).toMatchObject({ code: 0, stdout: "", stderr: "" });
  first.child.stdin?.end("\n");
  expect(await first.finished()).toMatchObject({ code: 0, stderr: "" });
});

test.runIf(canContain && hasTini)(
  `the container stops its worker and releases the lock on SIGTERM${CONTAINER_NOTE || skipNote(hasTini, "tini")}`,
  async () => {
    const dockerfile = recipe("Containers");
    const [program, ...args] = [/^ENTRYPOINT (.+)$/m, /^CMD (.+)$/m].flatMap((instruction) =>
      JSON.parse(capture(dockerfile, instruction)),
    );
    const cwd = capture(dockerfile, /^WORKDIR (.+)$/m);
    const runtime = new Holdfast(program, args, { ...options, cwd, launcher: containerWithout() });
    await runtime.prints("working");
    expect(await isHeld("worker")).toBe(true);
    const [, init] = processTree(runtime.pid);
    process.kill(init as number, "SIGTERM");
    expect(await runtime.finished()).toMatchObject({ code: 0, stdout: "working\nSIGTERM\n" });
    expect(await isHeld("worker")).toBe(false);
  },
);

test.runIf(hasSystemd)(`systemd accepts the unit${skipNote(hasSystemd, "systemd-analyze")}`, () => {
  const unit = path.join(app, "holdfast-recipe.service");
  writeFileSync(unit, recipe("systemd"));
  const { status, stderr } = spawnSync("systemd-analyze", ["verify", unit], { encoding: "utf8" });
  // An unknown setting is only a warning. The system's own units can cause warnings too.
  expect(stderr).not.toContain("holdfast-recipe.service");
  expect(status).toBe(0);
});

test("the unit's worker receives one SIGTERM, and the lock is released", async () => {
  const unit = recipe("systemd");
  const [program = "", ...args] = capture(unit, /^ExecStart=(.+)$/m).split(" ");
  const cwd = capture(unit, /^WorkingDirectory=(.+)$/m);
  const service = new Holdfast(program, args, { ...options, cwd });
  await service.prints("working");
  expect(await isHeld("worker")).toBe(true);
  // In this mode, systemd sends SIGTERM only to the main process.
  expect(unit).toContain("\nKillMode=mixed\n");
  service.kill("SIGTERM");
  expect(await service.finished()).toMatchObject({ code: 0, stdout: "working\nSIGTERM\n" });
  expect(await isHeld("worker")).toBe(false);
});

test("a service that is started as the pm2 recipe shows survives a cancelled deployment", async () => {
  // Like pm2, this starts a daemon in a new session with the caller's environment, and exits.
  const daemon = `new-session sh -c 'echo $$; exec sleep 60 >/dev/null' 2>/dev/null &`;
  writeProgram("bin/pm2", `echo "service $(${daemon})"`);
  writeProgram("deploy.sh", `${recipe("pm2")}echo deployed; read -r line`);
  const run = start(["run", "deploy", "--", "./deploy.sh"], options);
  await run.prints("deployed");
  const service = Number(capture(run.stdout, /service (\d+)/));
  run.kill("SIGTERM");
  expect((await run.finished()).code).toBe(143);
  expect(isAlive(service)).toBe(true);
  process.kill(service, "SIGKILL");
});
