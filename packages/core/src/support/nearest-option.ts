import { nearestWord } from "./nearest-word.ts";

/** For some options, the names that drivers, other adapters or other lock libraries use for the same purpose. */
const FOREIGN_NAMES: ReadonlyMap<string, readonly string[]> = new Map([
  ["url", ["connectionString", "uri"]],
  ["hosts", ["url"]],
  ["waitMs", ["timeout", "retryCount"]],
]);

/**
 * Suggests an entry of `known` for the unknown option `key`: its equivalent, or else the nearest spelling.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * nearestOption("timeout", ["ttlMs", "waitMs"]); // "waitMs"
 * ```
 */
export function nearestOption(key: string, known: readonly string[]): string | undefined {
  return known.find((name) => FOREIGN_NAMES.get(name)?.includes(key)) ?? nearestWord(key, known);
}
