/** An error reply. Its message begins with the error code, such as `NOSCRIPT`. */
export class ReplyError extends Error {
  override readonly name: string = "ReplyError";
}

/** These errors are frequent and their stack traces are never read, so each is created once. */
export const NO_SCRIPT: ReplyError = new ReplyError(
  "NOSCRIPT No matching script. Please use EVAL.",
);
export const WRONG_TYPE: ReplyError = new ReplyError(
  "WRONGTYPE Operation against a key holding the wrong kind of value",
);
export const NOT_AN_INTEGER: ReplyError = new ReplyError(
  "ERR value is not an integer or out of range",
);
export const NOT_A_FLOAT: ReplyError = new ReplyError("ERR value is not a valid float");
export const INVALID_EXPIRY: ReplyError = new ReplyError(
  "ERR invalid expire time in 'set' command",
);
