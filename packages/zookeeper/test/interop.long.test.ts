import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { findServer, type ProgramKind, startZookeeper, until } from "@holdfast/test-servers";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { hostOf, locksAt } from "./clients.ts";
import { hasCompiler } from "./jdk.ts";

const JARS = [
  "curator-recipes",
  "curator-framework",
  "curator-client",
  "guava",
  "zookeeper",
  "slf4j-nop",
].map((name) => `/usr/share/java/${name}.jar`);
const CURATOR = {
  name: "curator",
  binary: "java",
  accepts: (java: string) => JARS.every(existsSync) && hasCompiler(java),
  debianPackages: ["libcurator-recipes-java", "libzookeeper-java", "default-jdk-headless"],
  args: ["-XX:TieredStopAtLevel=1", "-cp", JARS.join(":"), "CuratorMutex.java"],
};
const KAZOO = {
  name: "kazoo",
  binary: "python3",
  folders: () => ["/usr/bin"],
  accepts: (python: string) => spawnSync(python, ["-c", "import kazoo"]).status === 0,
  debianPackages: ["python3-kazoo"],
  args: ["kazoo-mutex.py"],
};

const server = await startZookeeper();
afterAll(() => server.stop());

/** Starts another library's mutex on `/locks/orders/42`, and returns a function that sends it a command. */
async function foreignMutex(kind: ProgramKind & { args: string[] }, patterns: readonly string[]) {
  const found = await findServer(kind, { install: true });
  if (!found.available) throw new Error(found.explanation);
  const child = spawn(
    found.detail,
    [...kind.args, hostOf(server), "/locks/orders/42", ...patterns],
    {
      cwd: import.meta.dirname,
      stdio: ["pipe", "pipe", "inherit"],
    },
  );
  const closed = once(child, "close");
  onTestFinished(async () => {
    child.kill();
    await closed;
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  return async (command: "try" | "acquire" | "release"): Promise<string | undefined> => {
    child.stdin.write(`${command}\n`);
    return (await lines.next()).value;
  };
}

test.each([
  ["Curator", CURATOR, []],
  ["kazoo", KAZOO, ["-lock-"]],
])(
  "G-01 Holdfast and %s exclude and wake each other",
  { timeout: 300_000 },
  async (_, kind, patterns) => {
    const foreign = await foreignMutex(kind, patterns);
    const locks = locksAt(server, { prefix: "locks/orders" });
    const queued = () =>
      until("a waiter is queued", async () => (await locks.inspect("42")).waiters === 1);
    await using _unrelated = await locks.acquire("42/items");
    for (const options of [{}, { shared: true }, { atMost: 3 }]) {
      expect(await foreign("try")).toBe("held");
      expect(await locks.tryAcquire("42", options)).toBeUndefined();
      const waiting = locks.acquire("42", options);
      await queued();
      await foreign("release");
      const lease = await waiting;
      expect(await foreign("try")).toBe("not held");
      const foreignWaiting = foreign("acquire");
      await queued();
      await lease.release();
      expect(await foreignWaiting).toBe("held");
      await foreign("release");
    }
  },
);

test("kazoo ignores a Holdfast lock unless extra_lock_patterns is set", async () => {
  const foreign = await foreignMutex(KAZOO, []);
  await using _lease = await locksAt(server, { prefix: "locks/orders" }).acquire("42");
  expect(await foreign("try")).toBe("held");
  await foreign("release");
});
