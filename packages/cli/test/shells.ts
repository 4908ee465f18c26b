import { spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { ensureServers, skipNote } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe } from "vitest";

/** The programs that the watchdog runs. BusyBox has its own version of each. */
const TOOLS = ["awk", "grep", "sleep", "timeout", "tr"];
/** The options of unshare(1) that make a command PID 1 of a new namespace, as in a container. */
const AS_PID_1 = ["--pid", "--fork", "--mount-proc", "--kill-child"];

/** Returns the prefix of a command that sees `source` in place of each of `programs`. Other processes do not. */
function replacing(programs: readonly string[], source: string, flags: readonly string[] = []) {
  // `mount` follows a symbolic link. The watchdog searches these folders first.
  const files = programs.flatMap((name) => [`/bin/${name}`, `/usr/bin/${name}`]).filter(existsSync);
  const targets = new Set(files.map((file) => realpathSync(file)));
  const mounts = [...targets].map((target) => `mount --bind '${source}' '${target}'`);
  const script = [...mounts, 'exec "$@"'].join(" && ");
  return ["unshare", "--map-root-user", "--mount", ...flags, "/bin/sh", "-c", script, "sh"];
}

/** Returns the prefix of a command that runs as PID 1, optionally without some programs. */
export function containerWithout(programs: readonly string[] = []): readonly string[] {
  return replacing(programs, "/dev/null", AS_PID_1);
}

function works([program = "", ...args]: readonly string[]): boolean {
  return spawnSync(program, [...args, "true"]).status === 0;
}

const canMount = works(replacing(["awk"], "/dev/null"));
export const canContain: boolean = works(containerWithout(["awk"]));
export const CONTAINER_NOTE: string = skipNote(canContain, "a private PID namespace");

interface Shell {
  readonly name: string;
  /** The prefix of a command for which this shell is `/bin/sh`. */
  readonly launcher: readonly string[];
  /** What this system lacks to run the shell as `/bin/sh`. */
  readonly missing?: string;
}

const systemShell = existsSync("/bin/sh") ? realpathSync("/bin/sh") : "";

function mounted(name: string, file: string | undefined, tools: readonly string[] = []): Shell {
  const skipped = (missing: string): Shell => ({ name, launcher: [], missing });
  if (file === undefined || !existsSync(file)) return skipped(name);
  if (!canMount) return skipped("a private mount namespace");
  // The mount would hide the file behind /bin/sh, and some tests run bash by name.
  if (systemShell.endsWith("/bash")) return skipped("a /bin/sh other than bash");
  // A new session has no terminal, even if the tests were started in one.
  return { name, launcher: ["new-session", ...replacing(["sh", ...tools], file)] };
}

// With CI=true, this throws if BusyBox is missing.
const [busybox] = await ensureServers(["busybox"]);

const SHELLS: readonly Shell[] = [
  { name: "the system's shell", launcher: [] },
  ...["dash", "bash"]
    .filter((name) => !systemShell.endsWith(`/${name}`))
    .map((name) => mounted(name, `/bin/${name}`)),
  mounted("BusyBox", busybox?.available ? busybox.detail : undefined, TOOLS),
];

let current: readonly string[] = [];

/** The prefix of a command that selects the shell of the running suite. Empty outside {@link describeInShells}. */
export function shellLauncher(): readonly string[] {
  return current;
}

/** Defines a suite for each of dash, bash and BusyBox as `/bin/sh`. The watchdog discards its errors, so only tests show them. */
export function describeInShells(title: string, defineTests: () => void): void {
  for (const { name, launcher, missing } of SHELLS) {
    const canRun = missing === undefined;
    describe.runIf(canRun)(`with ${name} as sh${skipNote(canRun, missing ?? "")}, ${title}`, () => {
      beforeAll(() => {
        current = launcher;
      });
      afterAll(() => {
        current = [];
      });
      defineTests();
    });
  }
}
