import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { systemRandom } from "@holdfast/core";
import { ensureServers, freePort, processTree, skipNote } from "@holdfast/test-servers";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { leftoverProcesses } from "../../../scripts/leftover-processes.mjs";
import {
  type Finished,
  Holdfast,
  holdfast,
  isAlive,
  MAIN,
  type RunOptions,
  shell,
  start,
} from "./holdfast.ts";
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

/** Has environments like the README's file, but none for the test runner's `NODE_ENV`. */
function configure(url: string): void {
  const config = {
    backends: { main: url, other: `file://${app}/staging-locks` },
    environments: { production: "main", staging: "other" },
  };
  writeFileSync(path.join(app, "holdfast.config.json"), JSON.stringify(config));
}

beforeEach(() => {
  app = mkdtempSync(path.join(tmpdir(), "holdfast-recipe-"));
  mkdirSync(path.join(app, "node_modules", ".bin"), { recursive: true });
  mkdirSync(path.join(app, "bin"));
  symlinkSync(process.execPath, path.join(app, "bin", "node"));
  writeProgram("node_modules/.bin/holdfast", `exec node '${MAIN}' "$@"`);
  writeFileSync(path.join(app, "worker.js"), WORKER);
  for (const step of ["sync", "build", "deploy"]) writeProgram(`${step}.sh`, `echo ${step}`);
  configure(`file://${app}/locks`);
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
  const block = new RegExp(`^###? ${heading}\\n[^]*?\`\`\`\\w+\\n([^\`]+)`, "m");
  return capture(PAGE, block).replaceAll("/srv/app", app).replace("/usr/local/bin", `${app}/bin`);
}

function capture(text: string, pattern: RegExp): string {
  const found = pattern.exec(text)?.[1];
  if (found === undefined) throw new Error(`The page has no text that matches ${pattern}.`);
  return found;
}

async function isHeld(name: string, environment = "production"): Promise<boolean> {
  const args = ["inspect", name, "--json", "--env", environment];
  return JSON.parse((await holdfast(args, options)).stdout).held;
}

/** The variables that a recipe sets in the lines that start with `keyword`, as arguments of `env`. */
function variablesOf(text: string, keyword = ""): readonly string[] {
  return text.match(new RegExp(`(?<=^${keyword})\\w+=.+`, "gm")) ?? [];
}

function tick(): Holdfast {
  const crontab = recipe("cron");
  const variables = [...variablesOf(crontab), `HOLDFAST_RUN_ID=${runId}`];
  const line = capture(crontab, /^(?:\S+ ){5}(.+)$/m);
  // cron would replace it with a line break.
  expect(line).not.toContain("%");
  return new Holdfast("env", ["-i", ...variables, "/bin/sh", "-c", line], { cwd: "/" });
}

function startContainer(
  launcher: readonly string[] = [],
  variable = capture(PAGE, /`docker run -e (\S+)`/),
): Holdfast {
  const dockerfile = recipe("Containers");
  const command = [/^ENTRYPOINT (.+)$/m, /^CMD (.+)$/m].flatMap((instruction) =>
    JSON.parse(capture(dockerfile, instruction)),
  );
  const args = [...variablesOf(dockerfile, "ENV "), variable, ...command];
  const cwd = capture(dockerfile, /^WORKDIR (.+)$/m);
  return new Holdfast("env", args, { ...options, cwd, launcher });
}

function startService(): Holdfast {
  const unit = recipe("systemd");
  const command = capture(unit, /^ExecStart=(.+)$/m).split(" ");
  const cwd = capture(unit, /^WorkingDirectory=(.+)$/m);
  return new Holdfast("env", [...variablesOf(unit, "Environment="), ...command], {
    ...options,
    cwd,
  });
}

/** Unlike the other recipes, a script inherits its caller's variables. */
function inPipeline(script: string): Promise<Finished> {
  const env = { ...options.env, HOLDFAST_ENV: "production", CI_PIPELINE_ID: "7" };
  return shell(script, { ...options, env });
}

function runScript(heading: string, setup = ""): Promise<Finished> {
  return inPipeline(`${setup}\n${recipe(heading)}`);
}

test.for([
  { name: "cron", run: () => tick().finished() },
  { name: "container", run: () => startContainer().finished(), needsTini: true },
  { name: "systemd", run: () => startService().finished() },
  { name: "owner", run: () => runScript("Owners") },
  { name: "ticket", run: () => runScript("Tickets") },
])("the $name recipe runs no step if the backend is unreachable", async (entry, { skip }) => {
  skip(entry.needsTini === true && !hasTini, "tini is not installed");
  configure(`redis://127.0.0.1:${await freePort()}?unavailableMs=100`);
  expect(await entry.run()).toMatchObject({ code: 69, stdout: "" });
});

/** Shell code that makes a subcommand of `holdfast` exit with 3 instead of running. */
function failing(subcommand: string): string {
  return `holdfast() { [ "$1" != ${subcommand} ] || return 3; node_modules/.bin/holdfast "$@"; }`;
}

describe.each(["set +e", "set -e"])("with %s", (mode) => {
  test.each([
    ["Owners", /^\d+\ndeploy\n$/],
    ["Tickets", /^\d+\nbuild\ndeploy\n$/],
  ])("the script under %s runs its steps, and releases the lock", async (heading, output) => {
    expect(await runScript(heading, mode)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(output),
    });
    expect(await isHeld("deploy")).toBe(false);
  });

  test.each([
    ["Owners", "acquire", []],
    ["Owners", "deploy", ["deploy"]],
    ["Owners", "release", ["deploy"]],
    ["Tickets", "acquire", []],
    ["Tickets", "build", ["build"]],
    ["Tickets", "renew", ["build"]],
    ["Tickets", "deploy", ["build", "deploy"]],
    ["Tickets", "release", ["build", "deploy"]],
  ])("the script under %s stops and reports a failed %s", async (heading, step, started) => {
    // A step is either a script or a subcommand.
    writeProgram(`${step}.sh`, `echo ${step}; exit 3`);
    const { code, stdout } = await runScript(heading, `${mode}\n${failing(step)}`);
    expect({ code, started: stdout.match(/^[a-z]+$/gm) ?? [] }).toEqual({ code: 3, started });
    expect(await isHeld("deploy")).toBe(step === "release");
  });

  test.each([
    ["Owners", "deploy"],
    ["Tickets", "build"],
  ])("the script under %s fails if its lock is lost during the %s", async (heading, step) => {
    writeProgram(`${step}.sh`, `rm -r locks; echo ${step}`);
    const { code, stdout } = await runScript(heading, mode);
    expect(stdout.match(/^[a-z]+$/gm)).toEqual([step]);
    expect(code).toBe(76);
  });
});

describe("after a cancelled script", () => {
  async function cancel(heading: string): Promise<void> {
    writeProgram("deploy.sh", 'kill -TERM "$PPID"');
    expect((await runScript(heading)).signal).toBe("SIGTERM");
    writeProgram("deploy.sh", "echo deploy");
  }

  function release(heading: string): Promise<Finished> {
    const command = capture(recipe(heading), /^(holdfast release .+?) \|\|/m);
    return inPipeline(`ticket=$(echo deploy.ticket.??????)\n${command}`);
  }

  test.each(["Owners", "Tickets"])("the release under %s frees the kept lock", async (heading) => {
    await cancel(heading);
    expect(await isHeld("deploy")).toBe(true);
    expect((await release(heading)).code).toBe(0);
    expect((await runScript(heading, "CI_PIPELINE_ID=8")).code).toBe(0);
  });

  test("the ticket of an ended lock does not stop the next script", async () => {
    await cancel("Tickets");
    await inPipeline("holdfast break deploy --yes");
    expect((await runScript("Tickets")).code).toBe(0);
    expect((await release("Tickets")).code).toBe(76);
  });
});

test.runIf(hasTini)(
  `a staging container takes only the staging lock${skipNote(hasTini, "tini")}`,
  async () => {
    const container = startContainer([], "NODE_ENV=staging");
    await container.prints("working");
    expect(await isHeld("worker", "staging")).toBe(true);
    expect(await isHeld("worker", "production")).toBe(false);
    container.kill("SIGTERM");
    await container.finished();
  },
);

test("the crontab skips its job silently while the previous run is working", async () => {
  writeProgram("sync.sh", "echo working; read -r line");
  const first = tick();
  await first.prints("working");
  expect(await tick().finished()).toMatchObject({ code: 0, stdout: "", stderr: "" });
  first.child.stdin?.end("\n");
  expect(await first.finished()).toMatchObject({ code: 0, stderr: "" });
});

test.runIf(canContain && hasTini)(
  `the container stops its worker and releases the lock on SIGTERM${CONTAINER_NOTE || skipNote(hasTini, "tini")}`,
  async () => {
    const runtime = startContainer(containerWithout());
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
  const service = startService();
  await service.prints("working");
  expect(await isHeld("worker")).toBe(true);
  // In this mode, systemd sends SIGTERM only to the main process.
  expect(recipe("systemd")).toContain("\nKillMode=mixed\n");
  service.kill("SIGTERM");
  expect(await service.finished()).toMatchObject({ code: 0, stdout: "working\nSIGTERM\n" });
  expect(await isHeld("worker")).toBe(false);
});

test("a service that is started as the pm2 recipe shows survives a cancelled deployment", async () => {
  // Like pm2, this starts a daemon in a new session with the caller's environment, and exits.
  const daemon = `new-session sh -c 'echo $$; exec sleep 60 >/dev/null' 2>/dev/null &`;
  writeProgram("bin/pm2", `echo "service $(${daemon})"`);
  writeProgram("deploy.sh", `${recipe("pm2")}echo deployed; read -r line`);
  const run = start(["run", "deploy", "--env", "production", "--", "./deploy.sh"], options);
  await run.prints("deployed");
  const service = Number(capture(run.stdout, /service (\d+)/));
  run.kill("SIGTERM");
  expect((await run.finished()).code).toBe(143);
  expect(isAlive(service)).toBe(true);
  process.kill(service, "SIGKILL");
});
