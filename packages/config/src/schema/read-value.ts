import type { ConfigPath } from "../config-path.ts";
import { type Environment, expand } from "../variables.ts";
import { acceptedBy } from "./accepted.ts";
import type {
  ArraySchema,
  NumberSchema,
  ObjectSchema,
  Properties,
  Schema,
  StringSchema,
} from "./schema.ts";

/** The path of a value and the environment for expanding its variables. */
export interface ReadContext {
  readonly configPath: ConfigPath;
  readonly env: Environment;
}

/**
 * Validates a value recursively and returns a copy with variables expanded and undefined options
 * removed. Nested backends are returned unchanged.
 */
export function readValue(schema: Schema, value: unknown, context: ReadContext): unknown {
  if ("$ref" in schema) return value;
  switch (schema.type) {
    case "boolean":
      if (typeof value === "boolean") return value;
      throw context.configPath.invalid(value, acceptedBy(schema));
    case "integer":
    case "number":
      return readNumber(schema, value, context);
    case "string":
      return readText(schema, value, context);
    case "array":
      return readList(schema, value, context);
    case "object":
      return readObject(schema, value, context);
  }
}

function readNumber(schema: NumberSchema, value: unknown, { configPath }: ReadContext): number {
  const isInfinity = value === Number.POSITIVE_INFINITY || value === "Infinity";
  if (isInfinity && schema.allowsInfinity) return Number.POSITIVE_INFINITY;
  const hasType = schema.type === "integer" ? Number.isInteger(value) : typeof value === "number";
  const number = hasType ? (value as number) : Number.NaN;
  if (number >= schema.minimum && number <= schema.maximum) return number;
  // A third-party backend in JavaScript can omit them.
  if (schema.minimum === undefined || schema.maximum === undefined)
    throw configPath.error("has no range; add minimum and maximum in holdfastBackend.options");
  throw configPath.invalid(value, acceptedBy(schema));
}

function readText(schema: StringSchema, value: unknown, { configPath, env }: ReadContext): string {
  const hidden = schema.writeOnly === true ? configPath.showing("invalid") : configPath;
  if (typeof value !== "string") throw hidden.invalid(value, acceptedBy(schema));
  const expanded = expand(value, env, hidden);
  if (isAccepted(schema, expanded.text)) return expanded.text;
  throw expanded.configPath.invalid(value, acceptedBy(schema));
}

function isAccepted(schema: StringSchema, text: string): boolean {
  const { minLength = 0, maxLength = Number.POSITIVE_INFINITY, pattern } = schema;
  const length = [...text].length;
  return (
    length >= minLength &&
    length <= maxLength &&
    (schema.enum?.includes(text) ?? true) &&
    (pattern === undefined || new RegExp(pattern, "u").test(text))
  );
}

function readList(
  schema: ArraySchema,
  value: unknown,
  { configPath, env }: ReadContext,
): unknown[] {
  if (!Array.isArray(value)) throw configPath.invalid(value, acceptedBy(schema));
  if (value.length < schema.minItems || value.length > schema.maxItems) {
    throw configPath.error(`has ${value.length} elements; expected ${acceptedBy(schema)}`);
  }
  return Array.from(value, (item, index) =>
    readValue(schema.items, item, { env, configPath: configPath.at(index) }),
  );
}

function readObject(
  schema: ObjectSchema,
  value: unknown,
  { configPath, env }: ReadContext,
): object {
  const entries = recordEntries(value, configPath, acceptedBy(schema));
  return Object.fromEntries(
    entries.map(([key, inner]) => {
      const property = propertyOf(schema.properties, key);
      if (property === undefined) {
        throw configPath.at(key).isNot("an option", key, Object.keys(schema.properties));
      }
      return [key, readValue(property, inner, { env, configPath: configPath.at(key) })];
    }),
  );
}

/** Looks up a schema, ignoring inherited properties such as `constructor`. */
export function propertyOf(properties: Properties, key: string): Schema | undefined {
  return Object.hasOwn(properties, key) ? properties[key] : undefined;
}

/**
 * Returns an object's own entries, except undefined values. Rejects symbol keys, which would otherwise
 * be silently ignored.
 */
export function recordEntries(
  value: unknown,
  configPath: ConfigPath,
  accepted: string,
): readonly (readonly [string, unknown])[] {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw configPath.invalid(value, accepted);
  }
  if (Object.getOwnPropertySymbols(value).length > 0) {
    throw configPath.error(`has a symbol as a key; expected ${accepted}`);
  }
  return Object.entries(value).filter(([, inner]) => inner !== undefined);
}
