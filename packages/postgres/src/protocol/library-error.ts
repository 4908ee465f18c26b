import { classifyError, type PostgresFault } from "./classify-error.ts";

/** Matches the classes of SQLSTATE, but not codes of similar form such as Prisma's P2010 or EPIPE. */
const SQLSTATE = /^(\d[0-9A-Z]|F0|HV|P0|XX)[0-9A-Z]{3}$/;
const DEPTH_MAX = 5;

/**
 * Extracts the server's error, in the format of `pg`, from the error of another driver or an ORM. Without one, returns
 * the innermost error, because a wrapper's message can contain the statement's parameters.
 */
export function unwrapError(error: unknown, depth = 0): unknown {
  const { code, errno, message, severity = "ERROR", meta, cause, parent } = Object(error);
  const adapter = meta?.driverAdapterError?.cause;
  const candidates = [
    { code, message },
    // Bun.SQL
    { code: errno, message },
    // Prisma with a driver adapter, and with its own engine
    { code: adapter?.originalCode, message: adapter?.originalMessage },
    { code: meta?.code, message: meta?.message },
  ];
  const found = candidates.find(
    (each) => typeof each.code === "string" && SQLSTATE.test(each.code),
  );
  if (found !== undefined) return { ...found, severity };
  // Drizzle uses `cause`, and Sequelize `parent`.
  const inner: unknown = cause ?? parent;
  return inner === undefined || depth === DEPTH_MAX ? error : unwrapError(inner, depth + 1);
}

/** Classifies an error of the user's library, which can fail for reasons other than its connection. */
export function classifyLibraryError(error: unknown): PostgresFault {
  return classifyError(unwrapError(error), "the query failed");
}
