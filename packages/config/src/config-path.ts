import { nearestOption, nearestWord } from "@holdfast/core/provider";
import { ConfigError } from "./config-error.ts";
import { formatExpected, formatKey, formatNames, formatValue } from "./format-value.ts";
import type { Secrets } from "./secrets.ts";

const PLAIN_KEY = /^[A-Za-z_$][\w$-]{0,39}$/;

/** A position in a configuration. It builds the errors for that position. */
export class ConfigPath {
  /** For example, `holdfast.config.json: backends.main.ttlMs`. */
  readonly path: string;
  readonly secrets: Secrets;
  /** Text shown in errors instead of the value, if the value may be secret. */
  readonly #placeholder: string | undefined;

  constructor(path: string, secrets: Secrets, placeholder?: string) {
    this.path = path;
    this.secrets = secrets;
    this.#placeholder = placeholder;
  }

  /** Returns the path of a child property or array element. */
  at(key: string | number): ConfigPath {
    if (typeof key === "number") return new ConfigPath(`${this.path}[${key}]`, this.secrets);
    const step = PLAIN_KEY.test(key) ? `.${key}` : `[${formatKey(key)}]`;
    const path = this.path.endsWith(":") ? `${this.path} ${formatKey(key)}` : `${this.path}${step}`;
    return new ConfigPath(path, this.secrets);
  }

  /** Returns a copy whose errors show `placeholder` instead of the value. */
  showing(placeholder: string): ConfigPath {
    return new ConfigPath(this.path, this.secrets, placeholder);
  }

  /** Like `showing`, but keeps an earlier placeholder, such as the name of a variable. */
  hiding(placeholder: string): ConfigPath {
    return this.showing(this.#placeholder ?? placeholder);
  }

  /** The error for an invalid value. An undefined or empty value usually comes from an unset variable. */
  invalid(given: unknown, accepted: string, nearest?: string): ConfigError {
    const predicate = `is ${this.#placeholder ?? formatValue(given)}; ${formatExpected(accepted, nearest)}`;
    return given === undefined || given === "" ? this.unset(predicate) : this.error(predicate);
  }

  /** The error for a path whose last segment, `key`, is not recognized. */
  isNot(what: string, key: string, known: readonly string[]): ConfigError {
    const expected = formatExpected(`one of ${formatNames(known)}`, nearestOption(key, known));
    return this.error(`is not ${what}; ${expected}`);
  }

  /** The error for a reference to an undefined name, such as a backend or environment. */
  unknown(key: string, what: string, known: readonly string[]): ConfigError {
    const expected = formatExpected(`one of ${formatNames(known)}`, nearestWord(key, known));
    return this.error(`${formatKey(key)} is not ${what}; ${expected}`, ":");
  }

  /** Wraps a message from core or an adapter, with secrets redacted. */
  wrap(message: string): ConfigError {
    const text = this.secrets.hide(message);
    // An adapter's message can start with the option that the path already names.
    const repeated = /url$/i.test(this.path) ? /^url(:?) /.exec(text) : null;
    if (repeated === null) return this.error(text, ":");
    const [subject, separator] = repeated;
    return this.error(text.slice(subject.length), separator);
  }

  /** The error for a package or environment variable that is missing on this machine. */
  missing(what: string): ConfigError {
    return new ConfigError(`${this.path}: ${what}`, { isMissing: true, path: this.path });
  }

  /** The error for a value that may be set on other machines, such as `process.env.NAME`. */
  unset(predicate: string): ConfigError {
    return new ConfigError(`${this.path} ${predicate}`, { isMissing: true, path: this.path });
  }

  error(predicate: string, separator = ""): ConfigError {
    return new ConfigError(`${this.path}${separator} ${predicate}`, { path: this.path });
  }
}
