import { isForeignParameter, nearestOption } from "@holdfast/core/provider";
import type { BackendKind } from "../kinds/backend-kind.ts";
import { KINDS } from "../kinds/kind-table.ts";
import { LOCKS_FIELDS } from "../locks-fields.ts";
import type { Environment } from "../variables.ts";
import type { GivenOption } from "./backend-plan.ts";
import { readOptions } from "./read-options.ts";

type Options = ReadonlyMap<string, GivenOption>;
type QueryOption = Extract<GivenOption, { readonly texts: unknown }>;

const URL_PARAMETER = { type: "string", writeOnly: true } as const;

/**
 * Moves driver parameters back into the URL, and returns it with the rest of the query. A parameter can have the name of
 * an option, as MongoDB's `tls` does.
 */
export function urlOf(
  base: string,
  options: Options,
  { kind, env }: { readonly kind: BackendKind | undefined; readonly env: Environment },
): { readonly url: string; readonly rest: Options } {
  if (kind === undefined) return { url: base, rest: options };
  const rest = new Map(options);
  const parts: string[] = [];
  const pass = (key: string, option: QueryOption): void => {
    const value = readOptions({ [key]: URL_PARAMETER }, new Map([[key, option]]), env)[key];
    parts.push(`${key}=${encodeURIComponent(`${value}`)}`);
  };
  for (const name of kind.urlParameters ?? []) {
    for (const [key, option] of takeParameters(rest, name, kind)) pass(key, option);
  }
  const foreign = Object.keys(kind.foreignParameters ?? {});
  for (const [key, option] of rest) {
    if (!("texts" in option) || foreign.some((name) => matches(key, name, kind))) continue;
    if (!isOfDriver(key, kind)) continue;
    rest.delete(key);
    // Other tools allow a parameter to be repeated.
    for (const text of option.texts) pass(key, { ...option, texts: [text] });
  }
  return { url: parts.length === 0 ? base : `${base}?${parts.join("&")}`, rest };
}

/** False for the option of any backend: `postgres://…?table=locks` would silently select advisory locks. */
function isOfDriver(key: string, kind: BackendKind): boolean {
  const { otherParameters, fields, urlParameters = [] } = kind;
  if (otherParameters === undefined || KINDS.some((each) => Object.hasOwn(each.fields, key)))
    return false;
  const options = Object.keys({ ...fields, ...LOCKS_FIELDS });
  if (otherParameters === "harmless")
    return isForeignParameter(key, [...options, ...urlParameters]);
  return /^\w+$/.test(key) && nearestOption(key, options) === undefined;
}

/** Translates the query parameters of other tools to Holdfast options. */
export function translated(options: Options, kind: BackendKind | undefined): Options {
  if (kind === undefined) return options;
  const given = new Map(options);
  for (const [name, meaning] of Object.entries(kind.foreignParameters ?? {})) {
    for (const [, found] of takeParameters(given, name, kind)) {
      if (meaning === undefined || given.has(meaning.option)) continue;
      const { option, factor = 1 } = meaning;
      const texts = found.texts.map((text) => converted(text, factor, Object(kind.fields[option])));
      given.set(option, { ...found, texts });
    }
  }
  return given;
}

/** Removes and returns the query parameters with this name. Holdfast's own options are never among them. */
function takeParameters(
  given: Map<string, GivenOption>,
  name: string,
  kind: BackendKind,
): readonly (readonly [string, QueryOption])[] {
  const taken: (readonly [string, QueryOption])[] = [];
  for (const [key, option] of given) {
    if (!matches(key, name, kind) || !("texts" in option)) continue;
    given.delete(key);
    taken.push([key, option]);
  }
  return taken;
}

function matches(
  key: string,
  name: string,
  { fields, ignoresParameterCase }: BackendKind,
): boolean {
  if (key === name) return true;
  const isOtherCase = key.toLowerCase() === name.toLowerCase() && !Object.hasOwn(fields, key);
  return isOtherCase && ignoresParameterCase === true;
}

/** Other text is left for the option's own check. */
function converted(
  text: string,
  factor: number,
  { minimum, maximum }: { readonly minimum?: number; readonly maximum?: number },
): string {
  const value = Number(text) * factor;
  if (minimum === undefined || maximum === undefined || Number.isNaN(value)) return text;
  return String(value <= 0 ? maximum : Math.min(Math.max(value, minimum), maximum));
}
