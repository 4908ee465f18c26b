const TEXT_LENGTH_MAX = 40;
const NAMES_SHOWN_MAX = 30;
const PLAIN_KEY = /^[A-Za-z_$][\w$-]{0,39}$/;
/** A Java property, such as `zookeeper.client.secure`. */
const DOTTED_KEY = /^[a-z]{1,20}(?:\.[a-z][A-Za-z]{0,29}){2,4}$/;
/** A number with an optional unit, a word for a boolean, or nothing. */
const SCALAR_TEXT = /^(?:-?[\d._,]{1,16} ?(?:ms|s|m|h|d)?|true|false|yes|no|on|off|)$/i;
/** What a template leaves in place of a value. Only capitals count as a variable, because `${…}` can enclose a password. */
const UNFILLED_TEXT = /^(?:undefined|null|NaN|\$\{[A-Z_]{1,64}\})$/;

/**
 * Formats a rejected value for an error message. It quotes only scalars, because text that could not be parsed can
 * have a password anywhere.
 */
export function formatValue(value: unknown): string {
  switch (typeof value) {
    case "string":
      return SCALAR_TEXT.test(value) || UNFILLED_TEXT.test(value)
        ? JSON.stringify(value)
        : "invalid";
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
