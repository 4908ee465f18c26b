const TEXT_LENGTH_MAX = 40;
const NAMES_SHOWN_MAX = 30;
const PLAIN_KEY = /^[A-Za-z_$][\w$-]{0,39}$/;
/** A Java property, such as `zookeeper.client.secure`. */
const DOTTED_KEY = /^[a-z]{1,20}(?:\.[a-z][A-Za-z]{0,29}){2,4}$/;
const SCHEME = /^[a-z][a-z0-9+.-]{0,19}:/i;
const HOST = /(?:[\w.-]+|\[[\da-f:.]+\])(?::\d{1,5})?/.source;
/**
 * Matches only hosts, ports and a path, which cannot contain a password. The separator between hosts
 * must stay unambiguous to avoid catastrophic backtracking.
 */
const PLAIN_ADDRESS = new RegExp(`^(?://(?:${HOST}(?:,${HOST})*,?)?)?(?:/[\\w.-]*)?$`, "i");

/** Formats a value for an error message, without object contents or URL credentials. */
export function formatValue(value: unknown): string {
  switch (typeof value) {
    case "string":
      return formatText(value);
    case "object":
      if (value === null) return "null";
      return Array.isArray(value) ? "a list" : "an object";
    case "function":
    case "symbol":
      return `a ${typeof value}`;
    case "undefined":
      return "missing";
    default:
      return `${value}`.slice(0, TEXT_LENGTH_MAX);
  }
}

function formatText(text: string): string {
  if (/[@]|:\/\//.test(text)) return formatUrl(text);
  const short = text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
  return JSON.stringify(short);
}

/**
 * Formats a URL without credentials or query. It keeps only parts that are certainly a scheme, host or
 * port, because an unencoded password can resemble any part of a URL.
 */
function formatUrl(text: string): string {
  const scheme = SCHEME.exec(text)?.[0] ?? "";
  const [address = "", ...query] = text.slice(scheme.length).split(/[?#]/);
  if (query.join("").includes("@")) return `"${scheme}…"`;
  const at = address.lastIndexOf("@");
  const rest = at === -1 ? address : `//${address.slice(at + 1)}`;
  if (!PLAIN_ADDRESS.test(rest)) return `"${scheme}…"`;
  const hosts = at === -1 ? rest : `//***@${rest.slice(2)}`;
  return `"${scheme}${hosts}${query.length > 0 ? "?…" : ""}"`;
}

/** Formats a key for an error message. An unusual key is redacted: it could be part of a password. */
export function formatKey(key: string): string {
  return PLAIN_KEY.test(key) || DOTTED_KEY.test(key) ? key : "<redacted key>";
}

/** Formats a list of valid names, truncating long lists. */
export function formatNames(names: readonly string[]): string {
  const list = names.slice(0, NAMES_SHOWN_MAX).join(", ");
  return names.length > NAMES_SHOWN_MAX ? `${list}, …` : list;
}

/** The suggestion comes first, because a list of accepted names can fill several lines. */
export function formatExpected(accepted: string, nearest: string | undefined): string {
  return nearest === undefined
    ? `expected ${accepted}`
    : `did you mean ${nearest}? Expected ${accepted}`;
}
