import { LockError, type LockErrorCode } from "@holdfast/core";
import { permissionFault } from "@holdfast/core/provider";
import { commandText } from "./command-line/command-text.ts";
import type { CommandLine } from "./command-line/parse-command-line.ts";
import { asUsageError } from "./command-line/restate-error.ts";
import { EXIT } from "./exit-code.ts";
import { printNotice, printStack } from "./notice.ts";
import { UsageError } from "./usage-error.ts";

/** How an error is reported. */
interface Report {
  readonly exitCode: number;
  /** A `holdfast` command that helps to diagnose the error. */
  readonly suggest?: readonly [command: string, purpose: string];
  readonly hint?: string | undefined;
}

interface Invocation {
  /** Undefined if the arguments could not be parsed. */
  readonly commandLine: CommandLine | undefined;
  /** The addresses of the backend, if it was opened. */
  readonly servers: readonly string[];
  readonly isDebugging: boolean;
}

const BY_CODE: Readonly<Record<LockErrorCode, Report>> = {
  WAIT_TIMEOUT: { exitCode: EXIT.held, suggest: ["inspect", "shows the current holder"] },
  LEASE_LOST: { exitCode: EXIT.lost },
  ABORTED: { exitCode: EXIT.held },
  BACKEND_UNAVAILABLE: {
    exitCode: EXIT.unavailable,
    suggest: ["doctor", "checks the connection and the server"],
  },
  BACKEND_REJECTED: {
    exitCode: EXIT.unavailable,
    suggest: ["doctor", "reports missing permissions and unsafe settings"],
  },
  NO_QUORUM: { exitCode: EXIT.unavailable, suggest: ["doctor", "checks each member"] },
  PROVIDER_CLOSED: { exitCode: EXIT.unavailable },
  LIMIT_EXCEEDED: { exitCode: EXIT.unavailable },
  UNSUPPORTED: { exitCode: EXIT.usage, hint: "use a backend that supports this operation" },
  CONFIG_INVALID: { exitCode: EXIT.usage },
};

/** Prints an error as one line and a hint, plus the stack with `--debug`. Returns the exit code. */
export function failWith(
  thrown: unknown,
  { commandLine, servers, isDebugging }: Invocation,
): number {
  const original = isUnanswered(thrown) ? thrown.cause : thrown;
  const error = (commandLine && asUsageError(original, commandLine)) ?? original;
  const { exitCode, suggest, hint } = reportOf(error);
  const message = error instanceof Error ? error.message : String(error);
  if (suggest === undefined || commandLine === undefined) printNotice(message, hint);
  else {
    const [command, purpose] = suggest;
    const isCurrent = commandLine.spec.name === command;
    const involved = exitCode === EXIT.unavailable ? serverList(error, servers) : "";
    printNotice(
      `${message}${involved}`,
      isCurrent ? undefined : `${commandText(command, commandLine)} ${purpose}`,
    );
  }
  if (isDebugging && original instanceof Error) printStack(original);
  return exitCode;
}

/** True if a wait timed out because the backend was unavailable, not because the lock was held. */
export function isUnanswered(error: unknown): error is LockError {
  return LockError.is(error) && error.code === "WAIT_TIMEOUT" && LockError.is(error.cause);
}

function reportOf(error: unknown): Report {
  if (error instanceof UsageError) return { exitCode: EXIT.usage, hint: error.hint };
  if (isDiskFull(error)) {
    return { exitCode: EXIT.unavailable, hint: "free some space on the disk of the lock folder" };
  }
  if (LockError.is(error)) return BY_CODE[error.code];
  // Core rejected a lock name or a number from the command line.
  if (error instanceof RangeError) return { exitCode: EXIT.usage };
  const denial = permissionFault(error);
  if (denial !== undefined) return { exitCode: EXIT.usage, hint: denial.text };
  // The system refused a call, as on a full disk. The message names the call and the reason.
  if (error instanceof Error && "syscall" in error) return { exitCode: EXIT.defect };
  return { exitCode: EXIT.defect, hint: "this is a bug in holdfast; --debug prints a stack trace" };
}

function isDiskFull(error: unknown): boolean {
  if (!LockError.is(error) || error.code !== "BACKEND_UNAVAILABLE") return false;
  const { code } = (error.cause ?? {}) as NodeJS.ErrnoException;
  return code === "ENOSPC" || code === "EDQUOT" || isDiskFull(error.cause);
}

/** Lists the servers involved in a failure, without repeating addresses that the message shows. */
function serverList(error: unknown, configured: readonly string[]): string {
  const { message, votes } = error as LockError;
  const failed = votes === undefined ? failedAddress(error) : undefined;
  const servers = failed === undefined ? configured : [failed];
  const involved = servers.length > 0 ? servers : (votes ?? []).map(({ member }) => member);
  const unlisted = involved.filter((server) => !message.includes(server));
  return unlisted.length === 0 ? "" : ` (${unlisted.join(", ")})`;
}

/** The server to which the adapter attributed the failure. */
function failedAddress(error: unknown): string | undefined {
  if (LockError.is(error)) return failedAddress(error.cause);
  return (error as { readonly address?: string } | undefined)?.address;
}
