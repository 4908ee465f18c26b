/** EX_UNAVAILABLE in sysexits.h. */
export const UNAVAILABLE_EXIT_CODE = 69;

/** The servers for a run could not be started. The message gives the cause and the remedy. */
export class UnavailableError extends Error {
  override readonly name = "UnavailableError";
}
