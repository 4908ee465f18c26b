import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { connectLocks } from "@holdfast/config";
import { skipNote, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { BACKEND_NAMES, type Backends, startBackends } from "../../config/test/backends.ts";
import { Holdfast, holdfast, isAlive, MAIN, shell, start } from "./holdfast.ts";

const folder = mkdtempSync(path.join(tmpdir(), "holdfast-run-"));
let backends: Backends;

/** Each backend's tests start dozens of processes, so the other backends run only in `npm run test:all`. */
const NAMES = process.env["HOLDFAST_LONG_TESTS"] === "1" ? BACKEND_NAMES : ["redis", "postgres"];

beforeAll(async () => {
  backends = await startBackends(NAMES);
});

afterAll(async () => {
  rmSync(folder, { recursive: true });
  await backends?.stop();
});

/** Reads a counter, waits briefly for the other loop to read it too, then writes the incremented value. */
const COUNT = `count=$(cat "$FILE"); : > "$FILE.$WHO.$ROUND"; looks=0
until [ -e "$FILE.$OTHER.$ROUND" ] || [ "$looks" -ge "$LOOKS" ]; do sleep 0.1; looks=$((looks + 1)); done
echo $((count + 1)) > "$FILE"`;
const LOOP = `
for ROUND in 1 2; do
  export ROUND
  holdfast run counter --ttl 10s -- sh -c "$COUNT" || exit 1
done`;

const UPDATE_COUNT = 4;

/** Runs two competing loops. Resolves with the final count and their output. */
async function compete(
  url: string,
  looks: number,
): Promise<{ readonly count: number; readonly said: string }> {
  const file = path.join(mkdtempSync(path.join(folder, "count-")), "file");
  writeFileSync(file, "0");
  const loop = (who: string, other: string) => {
    const names = { FILE: file, WHO: who, OTHER: other };
    return shell(LOOP, { url, env: { ...names, LOOKS: `${looks}`, COUNT } });
  };
  const loops = await Promise.all([loop("a", "b"), loop("b", "a")]);
  const said = loops.map(({ stderr }) => stderr).join("");
  expect(loops.map(({ code }) => `${code} ${said}`)).toEqual([`0 ${said}`, `0 ${said}`]);
  return { count: Number(readFileSync(file, "utf8")), said };
}

test("two competing loops lose updates without a lock", async () => {
  const { count } = await compete("noop:", 100);
  expect(count).toBeGreaterThan(0);
  expect(count).toBeLessThan(UPDATE_COUNT);
});

describe.each(NAMES)("over %s", (name) => {
  test("two competing loops write a file without a lost update", async () => {
    const wanted = { count: UPDATE_COUNT, said: "" };
    expect(await compete(backends.urlOf(name), 2)).toEqual(wanted);
  });

  test("--min-hold does not keep the lock of an interrupted command", async () => {
    const url = backends.urlOf(name);
    await using locks = await connectLocks(url);
    const command = ["sh", "-c", "echo ready; read -r line"];
    const run = start(["run", "cut", "--min-hold", "50s", "--", ...command], { url });
    await run.prints("ready");
    run.kill("SIGTERM");
    expect((await run.finished()).code).toBe(143);
    expect((await locks.inspect("cut")).held).toBe(false);
  });

  test("--min-hold keeps the lock of a finished command, and never blocks a signal", async () => {
    const url = backends.urlOf(name);
    await using locks = await connectLocks(url);
    const run = start(["run", "kept", "--min-hold", "50s", "--", "sh", "-c", "echo $$"], { url });
    await until(
      "the command has exited",
      () => run.stdout !== "" && !isAlive(Number(run.stdout)),
      20_000,
    );
    expect((await locks.inspect("kept")).held).toBe(true);
    const isSession = locks.capabilities.endsBy === "session";
    if (isSession) run.kill("SIGTERM");
    expect((await run.finished()).code).toBe(0);
    expect((await locks.inspect("kept")).held).toBe(!isSession);
  });

  test("a second run is refused while the command runs, and gets the lock afterwards", async () => {
    const url = backends.urlOf(name);
    const first = start(["run", "job", "--", "sh", "-c", "echo ready; read -r line; exit 7"], {
      url,
    });
    await first.prints("ready");
    const refused = await holdfast(["run", "job", "--no-wait", "--", "echo", "never"], { url });
    expect(refused).toMatchObject({ code: 75, stdout: "" });
    expect(refused.stderr).toBe(
      'holdfast: another process holds the lock "job"\n  holdfast inspect job shows the current holder\n',
    );
    first.child.stdin?.end("go on\n");
    expect(await first.finished()).toMatchObject({ code: 7, stderr: "" });
    const next = await holdfast(["run", "job", "--no-wait", "--", "echo", "now"], { url });
    expect(next).toMatchObject({ code: 0, stdout: "now\n", stderr: "" });
  });
});

describe("the command", () => {
  const run = (args: readonly string[]) =>
    holdfast(["run", "plain", ...args], { url: backends.urlOf("redis") });

  test("receives the lock name and an increasing token in its environment", async () => {
    const show = ["--", "sh", "-c", "echo $HOLDFAST_LOCK_NAME $HOLDFAST_FENCING_TOKEN"];
    const [one = "", other = ""] = [(await run(show)).stdout, (await run(show)).stdout];
    expect(one).toMatch(/^plain \d+\n$/);
    expect(BigInt(other.slice(6))).toBeGreaterThan(BigInt(one.slice(6)));
  });

  test("does not inherit an outer lock's token if its own lock has no token", async () => {
    const args = ["run", "a", "--", "sh", "-c", "echo token=$HOLDFAST_FENCING_TOKEN"];
    const env = { HOLDFAST_FENCING_TOKEN: "5" };
    expect((await holdfast(args, { url: "noop:", env })).stdout).toBe("token=\n");
  });

  test("keeps its own flags and arguments", async () => {
    const words = ["--ttl", "--", "-x", "a b", "--help"];
    const { stdout } = await run(["--ttl", "5s", "--", "printf", "%s|", ...words]);
    expect(stdout).toBe("--ttl|--|-x|a b|--help|");
  });

  test.each<[string, readonly string[], number]>([
    ["its own exit code", ["--", "sh", "-c", "exit 42"], 42],
    ["128 plus the signal that killed it", ["--", "sh", "-c", "kill -TERM $$"], 143],
    ["127 if it is not found", ["--", "/no/such/command"], 127],
    ["126 if it cannot be executed", ["--", "/etc/passwd"], 126],
  ])("determines the exit code: %s", async (_what, args, code) => {
    expect((await run(args)).code).toBe(code);
  });

  test.each([
    ["no-such-command", 'command not found: "no-such-command"\n'],
    [
      "it's && b",
      `command not found: "it's && b"\n  to run a shell command line, use: -- sh -c 'it'\\''s && b'\n`,
    ],
  ])("that is missing causes a clear error: %s", async (program, words) => {
    expect(await run(["--", program])).toMatchObject({ code: 127, stderr: `holdfast: ${words}` });
  });
});

describe("without a server", () => {
  test("--local excludes other processes of this host", async () => {
    const local = ["run", "busy locally", "--local"];
    const holder = start([...local, "--", "sh", "-c", "echo ready; read -r line"]);
    await holder.prints("ready");
    expect((await holdfast([...local, "--no-wait", "--", "true"])).code).toBe(75);
    holder.child.stdin?.end("\n");
    expect((await holder.finished()).code).toBe(0);
    expect((await holdfast([...local, "--no-wait", "--", "true"])).code).toBe(0);
  });

  test("nothing runs without --local, and the error suggests that flag", async () => {
    const { code, stdout, stderr } = await holdfast(["run", "a", "--", "echo", "ran"]);
    expect([code, stdout]).toEqual([64, ""]);
    expect(stderr).toContain("--local");
  });

  test("errors name the command-line flag", async () => {
    const { stderr } = await holdfast(["run", "a", "--ttl", "25h", "--", "true"], {
      url: backends.urlOf("redis"),
    });
    expect(stderr).toMatch(/--ttl is 25h; expected at most 24h\n.+set ttlMsMax in the backend URL/);
  });

  test.each(["--version", "-V", "-v", "version"])("%s prints the version", async (word) => {
    expect((await holdfast([word])).stdout).toMatch(/^holdfast \d+\.\d+\.\d+\n$/);
  });
});

const PRIVATE_MOUNTS = ["--map-root-user", "--mount", "--propagation", "private"];
const canMount =
  spawnSync("unshare", [...PRIVATE_MOUNTS, "mount", "-t", "tmpfs", "tmpfs", folder]).status === 0;

describe.runIf(canMount)(`the disk of file locks${skipNote(canMount, "root or unshare")}`, () => {
  /** Runs a script after a first run, with the locks on a small disk that only the script can see. */
  function onDisk(script: string) {
    const disk = mkdtempSync(path.join(folder, "disk-"));
    const setup = `holdfast() { '${process.execPath}' '${MAIN}' "$@"; }
      mount -t tmpfs -o size=64k tmpfs "$DISK" && holdfast run job -- true || exit`;
    const options = { url: `file://${disk}/locks?unavailableMs=100`, env: { DISK: disk } };
    const args = [...PRIVATE_MOUNTS, "sh", "-c", `${setup}\n${script}`];
    return new Holdfast("unshare", args, options).finished();
  }

  test("is reported as full by run and by doctor", async () => {
    const { stdout, stderr } = await onDisk(`cat /dev/zero >"$DISK/ballast" 2>/dev/null
      holdfast run job -- true; echo "run $?"; holdfast doctor; echo "doctor $?"`);
    expect(stderr).toMatch(/ENOSPC.+\n {2}free some space on the disk of the lock folder\n$/);
    expect(stdout).toMatch(/^run 69\nerror: the disk of .+ is full.+\n.+\ndoctor 1\n$/);
  });

  test("is reported as rejecting the request if it is read-only", async () => {
    // Without `bind`, mount passes the disk's uid again, which an ordinary user's namespace does not map.
    const { code, stderr } = await onDisk(`mount -o remount,bind,ro "$DISK" &&
      holdfast run job -- true`);
    expect(code).toBe(69);
    expect(stderr).toMatch(/EROFS.+ open .+\n {2}holdfast doctor /);
  });
});

describe("the exit code", () => {
  test("is 75 on timeout, or 0 with the flag for cron", async () => {
    const url = backends.urlOf("redis");
    const holder = start(["run", "busy", "--", "sh", "-c", "echo ready; read -r line"], { url });
    await holder.prints("ready");
    const waited = await holdfast(["run", "busy", "--wait", "2s", "--", "true"], { url });
    expect(waited).toMatchObject({ code: 75, stdout: "" });
    expect(waited.stderr).toMatch(
      /^holdfast: another process holds .+ timed out after 2000 ms\n {2}.+\n$/,
    );
    const cron = ["run", "busy", "--no-wait", "--exit-zero-if-held", "--", "true"];
    expect((await holdfast(cron, { url })).code).toBe(0);
    holder.child.stdin?.end("\n");
    expect((await holder.finished()).code).toBe(0);
  });

  test.each([
    ["for as long as it takes", []],
    ["at once", ["--no-wait"]],
    ["for a while", ["--wait", "4s"]],
    ["and cron does not mind that it is held", ["--no-wait", "--exit-zero-if-held"]],
  ])("is 69 when the backend is unavailable: %s", async (_how, flags) => {
    const url = `redis://127.0.0.1:1${flags.length === 0 ? "?unavailableMs=300" : ""}`;
    const { code, stderr } = await holdfast(["run", "a", ...flags, "--", "true"], { url });
    expect(code).toBe(69);
    expect(stderr).toMatch(/^holdfast: .*redis.*\n {2}holdfast doctor .+\n$/);
  });

  test.each<[string, readonly string[], string]>([
    ["a flag", ["run", "a", "--tll", "5s", "--", "true"], "did you mean --ttl?"],
    ["a name", ["run", "", "--url", "memory:", "--", "true"], "name must be a string"],
    [
      "a ttl",
      ["run", "a", "--ttl=2h", "--url=memory:?ttlMsMax=600000", "--", "true"],
      "--ttl is 2h; expected at most 10m",
    ],
    [
      "a minimum",
      ["run", "a", "--min-hold=0s", "--url=memory:", "--", "true"],
      "--min-hold must be at least 1ms",
    ],
    [
      "a number of units",
      ["run", "a", "--units=2", "--url=memory:", "--", "true"],
      "--units is 2; expected 1, or more with --at-most",
    ],
    ["a time limit", ["run", "a", "--max-runtime=0s", "--", "true"], "must be at least 1ms"],
    ["a URL", ["run", "a", "--url", "redsi://a", "--", "true"], "did you mean redis?"],
    ["no backend", ["run", "a", "--", "true"], "No backend is configured"],
  ])("is 64 if %s is invalid, with a one-line error and a hint", async (_what, args, words) => {
    const { code, stdout, stderr } = await holdfast(args, { cwd: folder });
    expect({ code, stdout }).toEqual({ code: 64, stdout: "" });
    expect(stderr).toContain(words);
    const own = stderr.replace(/^.*no mutual exclusion.*\n.*\n/, "");
    expect(own).toMatch(/^holdfast: .+\n( {2}\S.+\n)?$/);
  });

  test("comes with a stack trace under --debug", async () => {
    const { stderr } = await holdfast(["run", "a", "--url", "redsi://a", "--debug", "--", "true"]);
    expect(stderr).toMatch(/\n {4}at /);
  });
});

test("the environment of a configuration file is chosen by --env", async () => {
  const config = {
    backends: { none: "noop:", redis: backends.urlOf("redis") },
    environments: { test: "none", production: "redis" },
  };
  writeFileSync(path.join(folder, "holdfast.config.json"), JSON.stringify(config));
  const token = (env: string) =>
    holdfast(["run", "a", "--env", env, "--", "sh", "-c", "echo token=$HOLDFAST_FENCING_TOKEN"], {
      cwd: folder,
    });
  expect((await token("test")).stdout).toBe("token=\n");
  expect((await token("production")).stdout).toMatch(/^token=\d+\n$/);
  rmSync(path.join(folder, "holdfast.config.json"));
});

describe("--config", () => {
  test("selects a file anywhere, instead of HOLDFAST_URL", async () => {
    const file = path.join(folder, "jobs.json");
    const config = {
      backends: { a: "noop:", b: backends.urlOf("redis") },
      environments: { live: "b" },
    };
    writeFileSync(file, JSON.stringify(config));
    const { stdout } = await holdfast(["ping", "--config", file, "--env", "live"], {
      url: "memory:",
    });
    expect(stdout).toMatch(/^redis answered/);
  });

  test.each([
    [["missing.json"], /missing\.json: does not exist/],
    [["redis://u:canary@host"], /^holdfast: --config must be the path of a file .+\n$/],
    [["a.json", "--local"], /--config cannot be used with --url or --local/],
  ])("%j is a usage error, and never falls back to HOLDFAST_URL", async (args, message) => {
    const { code, stderr } = await holdfast(["ping", "--config", ...args], { url: "memory:" });
    expect([code, stderr]).toEqual([64, expect.stringMatching(message)]);
  });
});
