import { MANAGER_KEYS } from "../engine/options/foreign-parameter.ts";

/** Matches a URL up to its path. */
const BEFORE_PATH = /^[^:]*:\/\/[^/]*/;
const SECOND_QUERY = /\?[\w.-]+=/;
/** Matches a URL whose path contains the end of a login and a host. */
const SLASH_IN_LOGIN = /^[^/]*\/\/[^/?]+\/[^?]*@[^?]*[/:]/;
const SCALAR = /^(true|false|[1-9]\d*)$/;

/**
 * Moves an adapter's options from the query of `options.url` into the options, so that a URL means the same in the
 * adapter as in `connectLocks`. The values of `textKeys` are strings, and those of `scalarKeys` are numbers or booleans.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @throws `TypeError` if the URL and the options disagree, or if the URL has an option that would be ignored.
 */
export function withUrlOptions<Options extends { readonly url?: string | undefined }>(
  options: Options,
  textKeys: readonly (keyof Options & string)[],
  scalarKeys: readonly string[] = [],
): Options {
  const keys = [...textKeys, ...scalarKeys];
  checkSeparators(String(options.url), [...keys, ...MANAGER_KEYS]);
  const [, base, query] = /^([^?]*)\?(.*)$/.exec(String(options.url)) ?? [];
  if (query === undefined) return options;
  const merged: Record<string, unknown> = { ...options };
  // In `connectLocks`, a plus sign does not stand for a space.
  for (const [key, text] of new URLSearchParams(query.replaceAll("+", "%2B"))) {
    // The SQL drivers would ignore it.
    if (MANAGER_KEYS.includes(key)) {
      throw new TypeError(
        `url has the option ${key}, which only connectLocks reads; remove it from the URL and pass it to createLocks, or use connectLocks`,
      );
    }
    if (!keys.includes(key)) continue;
    const isText = textKeys.some((each) => each === key) || !SCALAR.test(text);
    const value: unknown = isText ? text : JSON.parse(text);
    if ((merged[key] ?? value) !== value) {
      throw new TypeError(`url and the options have two values for ${key}; set it once`);
    }
    merged[key] = value;
  }
  const rest = query.split("&").filter((part) => !keys.some((key) => part.startsWith(`${key}=`)));
  return { ...options, ...merged, url: rest.length === 0 ? base : `${base}?${rest.join("&")}` };
}

/**
 * Throws a `TypeError` if `url` has a misplaced separator. An option after it would become part of the path or of
 * another parameter's value, and so select other locks or have no effect.
 */
function checkSeparators(url: string, keys: readonly string[]): void {
  const option = new RegExp(`[?&;](?:${keys.join("|")})=`);
  // A driver would take the user name for the host, and the rest of the password for the database.
  if (SLASH_IN_LOGIN.test(url)) {
    throw new TypeError("url has an @ after a /; write a / in a user name or password as %2F");
  }
  const [, base = "", query = ""] = /^([^?]*)\??(.*)$/s.exec(url) ?? [];
  if (option.test(base.replace(BEFORE_PATH, ""))) {
    throw new TypeError("url has an option in its path; begin the options with ?");
  }
  for (const part of query.split("&")) {
    const isPassword = /^\w*password=/i.test(part);
    if (option.test(part) || (!isPassword && SECOND_QUERY.test(part))) {
      throw new TypeError(
        "url has an option after a second ? or a ;. Separate options with &, and write a literal ? as %3F and ; as %3B",
      );
    }
  }
}
