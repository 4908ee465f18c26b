import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import type { Readable, Writable } from "node:stream";
import { type LockClient, NO_ABILITIES, requireUrl, type Strategy } from "../bench/strategy.ts";

type Command = ChildProcessByStdio<Writable, Readable, null>;

/**
 * The `flock` command of util-linux, used as in a shell script. Each lock starts a process, and the results include
 * that cost. The lock is held by a `cat` that exits when its input closes, on release or when the holder dies.
 */
export const flock: Strategy = {
  id: "flock",
  about: "the flock command of util-linux, one process per lock",
  isPeer: true,
  backend: "file",
  abilities: { ...NO_ABILITIES, waitsWithoutPolling: true, renewal: true },
  comparedWith: [],
  waits: true,
  holdsFewLocks: true,
  async open(target): Promise<LockClient<Command>> {
    const folder = requireUrl(target);
    const limit = target.waitMs ? ["--timeout", String(target.waitMs / 1_000)] : [];
    return {
      async acquire(name) {
        const command = spawn(
          "flock",
          [...limit, path.join(folder, encodeURIComponent(name)), "cat"],
          {
            stdio: ["pipe", "pipe", "inherit"],
          },
        );
        // If `flock` is missing, the error is reported through the child process instead.
        command.stdin.on("error", () => {});
        // `cat` echoes this byte once the lock is acquired.
        command.stdin.write("?");
        const ended = once(command, "exit").then(() => {
          throw new Error("flock exited without acquiring the lock");
        });
        await Promise.race([once(command.stdout, "data"), ended]);
        return command;
      },
      release: (_name, command) => {
        command.stdin.end();
        return once(command, "exit");
      },
      close: async () => {},
    };
  },
};
