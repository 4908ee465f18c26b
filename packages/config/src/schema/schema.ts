/**
 * The subset of JSON Schema (2020-12) that describes options. One schema provides an option's
 * validation, its type ({@link OptionsOf}) and editor support. A schema library would become a
 * dependency of every user and add at least 30 ms to CLI startup.
 */
export type Schema =
  BooleanSchema | NumberSchema | StringSchema | ArraySchema | ObjectSchema | BackendSchema;

interface Described {
  /** Help text shown by editors. */
  readonly description?: string;
}

interface BooleanSchema extends Described {
  readonly type: "boolean";
}

export interface NumberSchema extends Described {
  readonly type: "integer" | "number";
  readonly minimum: number;
  readonly maximum: number;
  /** Also accepts `Infinity`, or the string "Infinity" in URLs and JSON. Not a JSON Schema keyword. */
  readonly allowsInfinity?: boolean;
}

export interface StringSchema extends Described {
  readonly type: "string";
  readonly enum?: readonly string[];
  readonly minLength?: number;
  readonly maxLength?: number;
  /** A regular expression, compiled with the `u` flag. */
  readonly pattern?: string;
  /** Describes `pattern` in errors, completing "expected text …". VS Code also displays this keyword. */
  readonly patternErrorMessage?: string;
  /** Marks the value as a secret that errors must not show. */
  readonly writeOnly?: boolean;
}

export interface ArraySchema extends Described {
  readonly type: "array";
  readonly items: Schema;
  readonly minItems: number;
  readonly maxItems: number;
}

export interface ObjectSchema extends Described {
  readonly type: "object";
  readonly properties: Properties;
  readonly required?: readonly string[];
  readonly additionalProperties: false;
}

/** A nested backend, given as a URL or an options object. `planBackend` validates it. */
interface BackendSchema extends Described {
  readonly $ref: "#/$defs/backend";
}

/** Schemas by option name. */
export type Properties = Readonly<Record<string, Schema>>;
