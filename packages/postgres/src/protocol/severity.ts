/** The SQLSTATEs of a refused login or a terminated session. */
const FATAL_CODE = /^(28...|3D000|53300|57P0.|25P0[34])$/;
/** The server function that checks the CONNECT privilege. Its SQLSTATE is that of any missing privilege. */
const LOGIN_ROUTINE = "CheckMyDatabase";

/**
 * True if the server closes the connection after this error. `lc_messages` translates the severity, and `pg` discards
 * the untranslated field, so the SQLSTATE decides in other languages.
 */
export function isFatal(error: unknown): boolean {
  const { severity, code, routine } = Object(error);
  if (severity === "FATAL" || severity === "PANIC") return true;
  return severity !== "ERROR" && (FATAL_CODE.test(code) || routine === LOGIN_ROUTINE);
}

/** True if the server rejected a statement and keeps the session open. */
export function isStatementError(error: unknown): boolean {
  return typeof Object(error).severity === "string" && !isFatal(error);
}
