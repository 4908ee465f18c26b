/** The exit code for an invalid command line: EX_USAGE in sysexits.h. */
export const USAGE_EXIT_CODE = 64;

/** An invalid command line. The message is one line and states what is accepted. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}
