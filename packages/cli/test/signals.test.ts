import { setTimeout as sleep } from "node:timers/promises";
import { type ConnectedLockManager, connectLocks } from "@holdfast/config";
import { processTree, type RedisServer, startRedis, until } from "@holdfast/test-servers";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { type Holdfast, holdfast, isAlive, start } from "./holdfast.ts";
import { describeInShells, shellLauncher } from "./shells.ts";

/** Long enough for a busy machine. */
const WAIT_MS_MAX = 20_000;
const PATIENCE = "commandTimeoutMs=10000&unavailableMs=20000";
let server: RedisServer;
let url: string;
let locks: ConnectedLockManager;

beforeAll(async () => {
  server = await startRedis();
  url = `${server.url}?${PATIENCE}`;
  locks = await connectLocks(url);
});

afterAll(async () => {
  await locks?.close();
  await server?.stop();
});

function signalIfAlive(target: number, signal: NodeJS.Signals): void {
  try {
    process.kill(target, signal);
  } catch {
    // The process, or every process in the group, has already exited.
  }
}

/** Process groups to clean up, because a killed shell can leave children behind. */
const groups = new Set<number>();

afterEach(async () => {
  for (const pid of groups) {
    groups.delete(pid);
    signalIfAlive(-pid, "SIGKILL");
  }
  // The suite of the next shell uses the same names.
  for await (const { name } of locks.list()) await locks.breakLock(name, { any: true });
});

interface Script {
  /** Shell code that runs before the script reports that it has started. */
  readonly trap?: string;
  readonly script: string;
  readonly flags?: readonly string[];
}

/** Runs a script under a lock. Resolves with its process ID once it has started. */
async function running(
  name: string,
  { trap = ":", script, flags = [] }: Script,
): Promise<{ readonly run: Holdfast; readonly pid: number }> {
  const command = ["--", "sh", "-c", `${trap}; echo "begun $$"; ${script}`];
  const run = start(["run", name, ...flags, ...command], { url, launcher: shellLauncher() });
  await run.prints("begun");
  const pid = Number(/begun (\d+)/.exec(run.stdout)?.[1]);
  groups.add(pid);
  return { run, pid };
}

/** Sleeps without delaying signal handlers or keeping a pipe open. */
const SLEEP = "sleep 20 >/dev/null 2>&1 & wait";

async function isHeld(name: string): Promise<boolean> {
  return (await locks.inspect(name)).held;
}

/** Resolves when the server's queue has a waiter. */
async function isWaitedFor(name: string): Promise<void> {
  await until("it waits", async () => (await locks.inspect(name)).waiters === 1, WAIT_MS_MAX);
}

/** Resolves when the lock is free. */
async function becomesFree(name: string, ttlMs: number): Promise<void> {
  await until(`${name} is free`, async () => !(await isHeld(name)), ttlMs + 10_000);
}

describeInShells("a signal", () => {
  test.each(["SIGTERM", "SIGHUP", "SIGINT", "SIGUSR2"] as const)(
    "%s is forwarded to the command",
    async (signal) => {
      const word = signal.slice(3);
      const { run } = await running(signal, {
        trap: `trap 'echo got ${word}; exit 9' ${word}`,
        script: SLEEP,
      });
      run.kill(signal);
      expect(await run.finished()).toMatchObject({
        code: 9,
        stdout: expect.stringContaining(`got ${word}`),
      });
      expect(await isHeld(signal)).toBe(false);
    },
  );

  test.each(["USR1", "USR2"] as const)(
    "SIG%s does not reach the command's children",
    async (word) => {
      const { run } = await running(word, {
        // The handler reads the status, because it can run before the script's `wait`, which discards the status in bash.
        trap: `trap 'echo handled; kill $step; wait $step; echo "step $?"; exit' ${word}`,
        script: "sleep 20 & step=$!; echo waiting; wait",
      });
      await run.prints("waiting");
      run.kill(`SIG${word}`);
      // The step ends by the handler's SIGTERM, not by the forwarded signal.
      expect((await run.finished()).stdout).toContain("handled\nstep 143\n");
    },
  );

  test("SIGHUP is ignored by holdfast and the command with --nohup", async () => {
    const trap = "trap 'exit 7' USR2";
    const { run, pid } = await running("nohup", { trap, script: SLEEP, flags: ["--nohup"] });
    process.kill(pid, "SIGHUP");
    run.kill("SIGHUP");
    run.kill("SIGUSR2");
    expect((await run.finished()).code).toBe(7);
  });

  test("also reaches the command's children", async () => {
    const { run } = await running("group", {
      script: "sh -c 'echo inner $$; sleep 20'; echo never",
    });
    await run.prints("inner");
    const inner = Number(/inner (\d+)/.exec(run.stdout)?.[1]);
    run.kill("SIGTERM");
    expect((await run.finished()).code).toBe(143);
    await until("the inner one has ended", () => !isAlive(inner), WAIT_MS_MAX);
  });

  test("cancels the wait for a lock and leaves nothing held", async () => {
    const { run: holder } = await running("waited", { script: "read -r line" });
    const waiter = start(["run", "waited", "--", "echo", "never"], { url });
    await isWaitedFor("waited");
    waiter.kill("SIGINT");
    expect(await waiter.finished()).toMatchObject({ signal: "SIGINT", stdout: "" });
    holder.child.stdin?.end("\n");
    expect((await holder.finished()).code).toBe(0);
    expect(await isHeld("waited")).toBe(false);
  });

  test("lets the command continue, but a second signal kills it after the grace period", async () => {
    const { run } = await running("twice", {
      trap: "trap 'echo heard' INT",
      script: "while :; do sleep 1; done",
      flags: ["--grace", "300ms"],
    });
    run.kill("SIGINT");
    await run.prints("heard");
    expect(await isHeld("twice")).toBe(true);
    // A signal within a second of the first counts as its copy.
    await sleep(1_100);
    expect(run.stderr).toBe("");
    run.kill("SIGINT");
    const { code, stderr } = await run.finished();
    expect(code).toBe(137);
    expect(stderr).toContain("will be killed unless it exits within 0.3 s");
    expect(await isHeld("twice")).toBe(false);
  });

  test("that directly follows the first is forwarded, but does not start the grace period", async () => {
    const { run } = await running("copy", {
      trap: "trap 'echo got INT' INT; trap 'echo got TERM' TERM; trap 'exit 7' USR2",
      script: `while :; do ${SLEEP}; done`,
      flags: ["--grace", "0s"],
    });
    // Two signals of the same kind could merge.
    run.kill("SIGINT");
    run.kill("SIGTERM");
    await run.prints("got INT");
    await run.prints("got TERM");
    run.kill("SIGUSR2");
    const { code, stderr } = await run.finished();
    expect(stderr).not.toContain("will be killed");
    expect(code).toBe(7);
  });

  test.each(["SIGUSR1", "SIGUSR2"] as const)(
    "%s to every process of a service does not end the watchdog",
    async (signal) => {
      const { run, pid } = await running(`all/${signal}`, {
        trap: "trap '' USR1 USR2; trap 'echo told' TERM",
        script: `while :; do ${SLEEP}; done`,
        flags: ["--grace", "0s"],
      });
      // The watchdog forwards this signal, so it has started.
      run.kill("SIGTERM");
      await run.prints("told");
      for (const each of processTree(run.pid)) signalIfAlive(each, signal);
      run.kill("SIGKILL");
      await until("the command has ended", () => !isAlive(pid), WAIT_MS_MAX);
    },
  );
});

describeInShells("a lease that is lost", () => {
  /** Deletes the lock on the server. The next renewal detects the loss. */
  const lose = (name: string) => locks.breakLock(name, { any: true });

  test("ends the command with the signal that was chosen, and the exit code is 76", async () => {
    const { run } = await running("lost", {
      trap: "trap 'echo told; exit 0' USR1",
      script: SLEEP,
      flags: ["--ttl", "2s", "--signal", "USR1"],
    });
    await lose("lost");
    const { code, stdout, stderr } = await run.finished();
    expect(code).toBe(76);
    expect(stdout).toContain("told");
    expect(stderr).toContain('the lock "lost" is lost: the backend no longer holds it');
  });

  test("kills a command that ignores SIGTERM, and its descendants, after the grace period", async () => {
    const { run, pid } = await running("stubborn", {
      trap: "trap '' TERM",
      script: "sh -c 'echo inner $$; sleep 20; sleep 20'; sleep 20",
      flags: ["--ttl", "2s", "--grace", "300ms"],
    });
    await run.prints("inner");
    const inner = Number(/inner (\d+)/.exec(run.stdout)?.[1]);
    await lose("stubborn");
    expect((await run.finished()).code).toBe(76);
    await until("both have ended", () => !isAlive(pid) && !isAlive(inner), WAIT_MS_MAX);
  });

  test("is detected at its deadline without the server", async () => {
    const { run } = await running("silent", { script: SLEEP, flags: ["--ttl", "2s"] });
    await server.pause();
    try {
      const { code, stderr } = await run.finished();
      expect(code).toBe(76);
      expect(stderr).toContain("is lost: no renewal was confirmed within its TTL of 2s");
    } finally {
      await server.resume();
    }
  });

  test("is attributed to a suspension of holdfast", async () => {
    const { run } = await running("suspended", { script: SLEEP, flags: ["--ttl", "2s"] });
    run.kill("SIGSTOP");
    await becomesFree("suspended", 2_000).finally(() => run.kill("SIGCONT"));
    const { code, stderr } = await run.finished();
    expect([code, stderr]).toEqual([76, expect.stringContaining("holdfast was suspended")]);
  });
});

describeInShells("--max-runtime", () => {
  test("stops a hung command, releases the lock despite --min-hold, and exits with 124", async () => {
    const { run } = await running("hung", {
      trap: "trap 'echo told; exit 0' TERM",
      script: SLEEP,
      flags: ["--max-runtime", "2s", "--min-hold", "1m"],
    });
    expect(await run.finished()).toMatchObject({
      code: 124,
      stdout: expect.stringContaining("told"),
      stderr: "holdfast: the command exceeded --max-runtime 2s; stopping it\n",
    });
    expect(await isHeld("hung")).toBe(false);
  });

  test("holds the lock until a command that ignores the signal has been killed", async () => {
    const { run, pid } = await running("deaf", {
      trap: "trap '' TERM",
      script: "sleep 20",
      flags: ["--max-runtime", "2s", "--grace", "1s"],
    });
    await locks.using("deaf", () => expect(isAlive(pid)).toBe(false));
    expect((await run.finished()).code).toBe(124);
  });

  test("accepts a command that finished while holdfast was paused beyond the limit", async () => {
    const { run, pid } = await running("paused", {
      trap: "trap 'exit 0' USR1",
      script: SLEEP,
      flags: ["--max-runtime", "3s", "--ttl", "60s", "--min-hold", "1m"],
    });
    const limitAtMs = performance.now() + 3_000;
    run.kill("SIGSTOP");
    process.kill(pid, "SIGUSR1");
    await expect
      .poll(() => !isAlive(pid) && performance.now() > limitAtMs, {
        timeout: WAIT_MS_MAX,
        interval: 250,
      })
      .toBe(true);
    run.kill("SIGCONT");
    expect(await run.finished()).toMatchObject({ code: 0, stderr: "" });
    expect(await isHeld("paused")).toBe(true);
  });

  test("does not delay a command that finishes in time", async () => {
    const args = ["run", "quick", "--max-runtime", "1000h", "--", "sh", "-c", "exit 3"];
    expect(await holdfast(args, { url })).toMatchObject({ code: 3, stderr: "" });
  });
});

describeInShells("SIGKILL", () => {
  test("of the command is reported in the exit code, and the lock is released immediately", async () => {
    const { run, pid } = await running("command", { script: SLEEP, flags: ["--ttl", "60s"] });
    process.kill(pid, "SIGKILL");
    expect((await run.finished()).code).toBe(137);
    expect(await isHeld("command")).toBe(false);
  });

  test("of holdfast terminates the command, and the lock expires after its TTL", async () => {
    const { run, pid } = await running("guard", {
      trap: "trap 'echo told' TERM",
      script: SLEEP,
      flags: ["--ttl", "2s", "--grace", "1s"],
    });
    run.kill("SIGKILL");
    await run.prints("told");
    await until("the command has ended", () => !isAlive(pid), WAIT_MS_MAX);
    await becomesFree("guard", 2_000);
  });

  test("of both holdfast and the command lets the lock expire after its TTL", async () => {
    const { run, pid } = await running("both", { script: SLEEP, flags: ["--ttl", "2s"] });
    run.kill("SIGKILL");
    process.kill(-pid, "SIGKILL");
    await becomesFree("both", 2_000);
    expect(isAlive(pid)).toBe(false);
  });

  test("of a waiting holdfast leaves no lock held", async () => {
    const { run: holder } = await running("queue", {
      script: "read -r line",
      flags: ["--ttl", "2s"],
    });
    const waiter = start(["run", "queue", "--ttl", "2s", "--", "echo", "never"], {
      url: server.url,
    });
    await isWaitedFor("queue");
    waiter.kill("SIGKILL");
    await waiter.finished();
    holder.child.stdin?.end("\n");
    await holder.finished();
    const next = await holdfast(["run", "queue", "--wait", "15s", "--", "echo", "next"], {
      url: server.url,
    });
    expect(next).toMatchObject({ code: 0, stdout: "next\n" });
  });
});
