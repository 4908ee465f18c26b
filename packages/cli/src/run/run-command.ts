import { spawnSync } from "node:child_process";
import { constants } from "node:os";
import { LockError } from "@holdfast/core";
import { acquireWithNotice } from "../acquire-with-notice.ts";
import { commandText } from "../command-line/command-text.ts";
import { durationMs } from "../command-line/duration.ts";
import { readLockFlags } from "../command-line/lock-flags.ts";
import type { CommandLine } from "../command-line/parse-command-line.ts";
import { EXIT, exitCodeOfSignal } from "../exit-code.ts";
import { isUnanswered } from "../fail-with.ts";
import { printNotice } from "../notice.ts";
import type { SelectedBackend } from "../selected-backend.ts";
import { UsageError } from "../usage-error.ts";
import { guard } from "./guard.ts";
import { inheritedDescriptors } from "./inherited-descriptors.ts";
import { SignalRelay } from "./signal-relay.ts";

const GRACE_MS_DEFAULT = 10_000;
/** 24 hours. */
const GRACE_MS_MAX = 86_400_000;

/** `holdfast run`: acquires the lock, runs the command and releases the lock. */
export async function runCommand(
  commandLine: CommandLine,
  backend: SelectedBackend,
): Promise<number> {
  if (process.platform === "win32") {
    throw new UsageError(
      "run is not supported on Windows: it needs /bin/sh and POSIX signals to stop the command if the lock is lost",
      "use WSL, holdfast acquire and holdfast release, or locks.using() in a Node.js script",
    );
  }
  const descriptors = inheritedDescriptors();
  assertMaySpawn();
  const { words, flags, command } = commandLine;
  const [name = ""] = words;
  const { ttlMs, options } = readLockFlags(flags);
  const { waitMs } = options;
  const stopPolicy = {
    signal: readSignal(flags.get("signal") ?? "SIGTERM"),
    graceMs: readGrace(flags.get("grace")),
  };
  const runtimeMsMax = readMaxRuntime(flags.get("max-runtime"));
  using signals = new SignalRelay({ ignoresHangup: flags.has("nohup") });
  // If this process is killed, the lock must last until the watchdog has stopped the command.
  const { locks } = await backend.openLocks({
    freeOnExit: false,
    ...(ttlMs !== undefined && { ttlMs }),
  });
  try {
    if (locks.capabilities.scope === "process") {
      printNotice(
        "this backend provides no mutual exclusion between processes",
        "use it only for tests",
      );
    }
    const waiting = acquireWithNotice(locks, name, { ...options, signal: signals.aborted });
    const lease = await waiting.catch((error: unknown) =>
      refused(error, { commandLine, waitMs, signals }),
    );
    return typeof lease === "number"
      ? lease
      : await guard(lease, { locks, command, descriptors, signals, stopPolicy, runtimeMsMax });
  } finally {
    await locks.close();
  }
}

/** Throws before the lock is acquired, because a minimum hold would make other hosts skip a job that did not run. */
function assertMaySpawn(): void {
  // Only an attempt is conclusive, because `--permission-audit` reports a missing permission without enforcing it.
  if (process.permission?.has("child") === false) spawnSync("/bin/sh", ["-c", ":"]);
}

interface Refused {
  readonly commandLine: CommandLine;
  readonly waitMs: number | undefined;
  readonly signals: SignalRelay;
}

/** Returns the exit code for a wait that timed out or was interrupted. Rethrows any other error. */
function refused(error: unknown, { commandLine, waitMs, signals }: Refused): number {
  if (!LockError.is(error)) throw error;
  if (error.code === "ABORTED" && signals.first !== undefined) {
    return exitCodeOfSignal(signals.first);
  }
  if (error.code !== "WAIT_TIMEOUT" || isUnanswered(error)) throw error;
  if (commandLine.flags.has("exit-zero-if-held")) return EXIT.done;
  const until = waitMs ? `; timed out after ${waitMs} ms` : "";
  printNotice(
    `another process holds the lock ${JSON.stringify(commandLine.words[0])}${until}`,
    `${commandText("inspect", commandLine)} shows the current holder`,
  );
  return EXIT.held;
}

function readSignal(text: string): NodeJS.Signals {
  const name = text.startsWith("SIG") ? text : `SIG${text}`;
  if (Object.hasOwn(constants.signals, name)) return name as NodeJS.Signals;
  throw new UsageError(
    `--signal is ${JSON.stringify(text)}, which is not a signal name`,
    "expected SIGTERM, SIGINT, SIGHUP, …",
  );
}

function readMaxRuntime(text: string | undefined): number | undefined {
  const runtimeMs = text === undefined ? undefined : durationMs("max-runtime", text);
  if (runtimeMs === undefined || runtimeMs >= 1) return runtimeMs;
  throw new UsageError("--max-runtime must be at least 1ms", "omit the flag for no limit");
}

function readGrace(text: string | undefined): number {
  const graceMs = text === undefined ? GRACE_MS_DEFAULT : durationMs("grace", text);
  if (graceMs <= GRACE_MS_MAX) return graceMs;
  throw new UsageError(`--grace is ${text}, which is too long`, "expected at most 24h");
}
