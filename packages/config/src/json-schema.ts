import type { BackendKind } from "./kinds/backend-kind.ts";
import { BUILT_IN_SCHEMES, KINDS } from "./kinds/kind-table.ts";
import { LOCKS_FIELDS } from "./locks-fields.ts";
import type { Properties, Schema } from "./schema/schema.ts";

const TEXT_WITH_VARIABLE = "\\$\\{";

/**
 * Returns the JSON Schema of a configuration file, for editors.
 *
 * @example
 * ```ts
 * writeFileSync("holdfast.schema.json", JSON.stringify(configJsonSchema()));
 * ```
 * @throws Never.
 */
export function configJsonSchema(): object {
  const schemes = BUILT_IN_SCHEMES.map((scheme) => scheme.replaceAll("+", "\\+")).join("|");
  const locks = forEditors(LOCKS_FIELDS);
  return {
    $schema: "https://json-schema.org/draft/2020-12/schema",
    title: "Holdfast configuration",
    type: "object",
    properties: {
      $schema: { type: "string" },
      defaults: {
        type: "object",
        description: "Lock options for all backends. Each backend can override them.",
        properties: locks,
        additionalProperties: false,
      },
      backends: {
        type: "object",
        description: "Backends by name, each a URL or an object with a url.",
        additionalProperties: { $ref: "#/$defs/backend" },
        minProperties: 1,
        maxProperties: 256,
      },
      environments: {
        type: "object",
        description: "The name of the backend for each value of HOLDFAST_ENV or NODE_ENV.",
        additionalProperties: { type: "string" },
      },
      schemes: {
        type: "object",
        description: "Maps custom URL schemes to package names, or to paths relative to this file.",
        additionalProperties: { type: "string" },
      },
    },
    required: ["backends"],
    additionalProperties: false,
    $defs: {
      backend: {
        anyOf: [
          { type: "string", pattern: "^([a-zA-Z][a-zA-Z0-9+.-]*:|\\$\\{)" },
          ...KINDS.map((kind) => backendSchema(kind, locks)),
          {
            description: "A third-party backend registered in schemes.",
            type: "object",
            properties: { url: { type: "string", pattern: `^(?!(${schemes}):)[a-zA-Z]` } },
            required: ["url"],
          },
        ],
      },
    },
  };
}

function backendSchema({ name, schemes, fields }: BackendKind, locks: object): object {
  const pattern = schemes.map((scheme) => scheme.replaceAll("+", "\\+")).join("|");
  return {
    description: `${name}: ${schemes.map((scheme) => `${scheme}:`).join(" ")}`,
    type: "object",
    properties: {
      url: { type: "string", pattern: `^((${pattern}):|${TEXT_WITH_VARIABLE})` },
      ...locks,
      ...forEditors(fields),
    },
    required: ["url"],
    additionalProperties: false,
  };
}

/** Allows `${NAME}` in every string option, because its value is known only at run time. */
function forEditors(fields: Properties): Readonly<Record<string, object>> {
  return Object.fromEntries(
    Object.entries(fields).map(([key, schema]) => [key, withVariables(schema)]),
  );
}

function withVariables(schema: Schema): object {
  if ("$ref" in schema) return schema;
  if (schema.type === "array") return { ...schema, items: withVariables(schema.items) };
  if (schema.type === "object") return { ...schema, properties: forEditors(schema.properties) };
  if (schema.type === "number" && schema.allowsInfinity) {
    const { description, allowsInfinity: _, ...finite } = schema;
    return { description, anyOf: [finite, { const: "Infinity" }] };
  }
  if (schema.type !== "string") return schema;
  const { description, ...rest } = schema;
  const anyOf = [rest, { type: "string", pattern: TEXT_WITH_VARIABLE }];
  return { ...(description === undefined ? {} : { description }), anyOf };
}
