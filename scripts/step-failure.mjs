/** The exit code for an invalid command line: EX_USAGE in sysexits.h. */
export const USAGE_EXIT_CODE = 64;

/** A failed step. The command prints the message and exits with `code`. */
export class StepFailure extends Error {
  /**
   * @param {number} code
   * @param {boolean} interrupted
   * @param {string} message
   */
  constructor(code, interrupted, message) {
    super(message);
    this.name = "StepFailure";
    this.code = code;
    this.interrupted = interrupted;
  }
}
