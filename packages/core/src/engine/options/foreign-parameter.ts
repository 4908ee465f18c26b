import { nearestOption } from "../../support/nearest-option.ts";
import { LOCKS_KEYS } from "./settings.ts";

/** The options that `connectLocks` reads from a URL, and that no adapter can apply. */
export const MANAGER_KEYS: readonly string[] = [...LOCKS_KEYS, "blockedMsMax"];

const SELECTS_TLS =
  /ssl|tls|cert|crypt|secur|verify|^(require_?peer|scheme|ca([_-]?(file|path))?)$/i;
const SELECTS_LOGIN = /auth|(user(_?name|_?id)?|password|role)$|^(pass|uid$|pwd$)/i;
const SELECTS_SERVER =
  /^(host(s|_?name|_?addr)?|port|addr(ess)?|server(_?name)?|path|ur[il]|dsn)$|socket(_?path|_?factory)?$|^(unix|service|sentinel|master|cluster|read_default|option_files)/i;
const SELECTS_DATABASE =
  /^(db|database|name$|namespace|init_?command|(lock_?)?table|schema_?name)|(prefix|database|db)$/i;

/**
 * True if a URL parameter belongs to a driver or another tool, so that ignoring it changes no lock. False for an entry of
 * `known` or an option of `createLocks`, for their misspellings, and for a name with which some tool selects a server, a
 * database, a table, a login or TLS.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * isForeignParameter("connection_limit", ["prefix"]); // true
 * isForeignParameter("prefx", ["prefix"]); // false
 * ```
 */
export function isForeignParameter(name: string, known: readonly string[]): boolean {
  const selecting = [SELECTS_TLS, SELECTS_LOGIN, SELECTS_SERVER, SELECTS_DATABASE];
  if (!/^[\w.-]{1,64}$/.test(name) || selecting.some((pattern) => pattern.test(name))) return false;
  return nearestOption(name, [...known, ...MANAGER_KEYS]) === undefined;
}
