import path from "node:path";
import { ConfigError } from "../config-error.ts";
import type { ConfigPath } from "../config-path.ts";
import { formatNames } from "../format-value.ts";
import { LOCKS_FIELDS } from "../locks-fields.ts";
import { readValue, recordEntries } from "../schema/read-value.ts";
import type { BackendPlan } from "./backend-plan.ts";
import { type PlanContext, planBackend } from "./plan-backend.ts";

/** A complete configuration, validated as far as possible without importing packages. */
export interface ConfigPlan {
  readonly configPath: ConfigPath;
  /** Options for `createLocks` that apply to all backends. */
  readonly defaults: Readonly<Record<string, unknown>>;
  /** Backends by name. A backend that lacks an environment variable maps to its deferred error. */
  readonly backends: ReadonlyMap<string, BackendPlan | ConfigError>;
  readonly environments: ReadonlyMap<string, string>;
  /** Maps third-party schemes to package names or absolute paths. */
  readonly schemes: ReadonlyMap<string, string>;
}

interface ConfigContext extends Pick<PlanContext, "configPath" | "env" | "baseFolder"> {
  /** The `schemes` option of the call. */
  readonly schemes?: unknown;
  /** The folder at which the relative paths in that option start. Default: `baseFolder`. */
  readonly cwd?: string;
  /** The options of the call's second argument, if `given` is its first. */
  readonly callOptions?: readonly string[];
}

/** The name of the backend if the input is a single URL or options object. */
const ONLY_NAME = "default";

const KEYS = ["$schema", "defaults", "backends", "environments", "schemes"];
const DEFAULTS = { type: "object", properties: LOCKS_FIELDS, additionalProperties: false } as const;
const BACKEND_COUNT_MAX = 256;
const SCHEME = /^[a-z][a-z0-9+.-]{0,31}$/;
const RELATIVE_PATH = /^\.\.?[/\\]/;
const PACKAGE = /^(?:@[a-z0-9~-][\w.~-]*\/)?[a-z0-9~-][\w.~-]*$/;

/** Validates a URL, the options of one backend, or a complete configuration. */
export function planConfig(
  given: unknown,
  { configPath, env, baseFolder, schemes = {}, cwd = baseFolder, callOptions = [] }: ConfigContext,
): ConfigPlan {
  const isWhole = typeof given === "object" && given !== null && !Object.hasOwn(given, "url");
  const config = isWhole ? given : { backends: { [ONLY_NAME]: given } };
  const parts = new Map(
    recordEntries(config, configPath, `a URL, or an object with ${formatNames(KEYS)}`),
  );
  checkKeys([...parts.keys()], configPath, callOptions);
  const foreign = new Map([
    ...readSchemes(parts.get("schemes"), configPath.at("schemes"), baseFolder),
    ...readSchemes(schemes, configPath.at("schemes"), cwd),
  ]);
  const where = configPath.at("backends");
  const backends = new Map<string, BackendPlan | ConfigError>();
  const context = { env, baseFolder, foreignSchemes: [...foreign.keys()], depth: 0 };
  for (const [name, backend] of backendEntries(parts, where)) {
    const inside = isWhole ? where.at(name) : configPath;
    backends.set(name, planOrError(backend, { ...context, configPath: inside }));
  }
  if (backends.size === 0 || backends.size > BACKEND_COUNT_MAX) {
    throw where.error(`has ${backends.size} entries; expected 1 to ${BACKEND_COUNT_MAX}`);
  }
  return {
    configPath,
    defaults: readValue(DEFAULTS, parts.get("defaults") ?? {}, {
      configPath: configPath.at("defaults"),
      env,
    }) as ConfigPlan["defaults"],
    backends,
    environments: readEnvironments(parts.get("environments"), configPath.at("environments"), [
      ...backends.keys(),
    ]),
    schemes: foreign,
  };
}

function checkKeys(
  keys: readonly string[],
  configPath: ConfigPath,
  callOptions: readonly string[],
): void {
  const unknown = keys.filter((each) => !KEYS.includes(each));
  // A misspelled `url` is the real mistake, because options are valid beside a URL.
  const key = unknown.find((each) => !callOptions.includes(each)) ?? unknown[0];
  if (key === undefined) return;
  const where = configPath.at(key);
  const hasBackends = keys.includes("backends");
  if (callOptions.includes(key)) {
    const call = `connectLocks(${hasBackends ? "config" : "undefined"}, { ${key} })`;
    throw where.error(`is not a configuration key; pass it in the second argument, as in ${call}`);
  }
  // Without `backends`, the object may be meant as the options of one backend.
  throw where.isNot("a configuration key", key, hasBackends ? KEYS : ["url", ...KEYS]);
}

/**
 * An undefined backend, such as an unset `process.env.NAME`, keeps its name so that an environment can
 * refer to it. Without environments it is omitted, so that the only defined backend is selected.
 */
function backendEntries(
  parts: ReadonlyMap<string, unknown>,
  configPath: ConfigPath,
): readonly (readonly [string, unknown])[] {
  const backends = parts.get("backends");
  const defined = recordEntries(backends, configPath, "an object with a URL for each name");
  const hasEnvironments = Object.values(parts.get("environments") ?? {}).some(Boolean);
  return hasEnvironments || defined.length === 0 ? Object.entries(backends as object) : defined;
}

function planOrError(given: unknown, context: PlanContext): BackendPlan | ConfigError {
  try {
    return planBackend(given, context);
  } catch (error) {
    if (error instanceof ConfigError && error.isMissing) return error;
    throw error;
  }
}

function readEnvironments(
  given: unknown,
  configPath: ConfigPath,
  names: readonly string[],
): ReadonlyMap<string, string> {
  const entries = recordEntries(
    given ?? {},
    configPath,
    "an object with a backend's name for each environment",
  );
  return new Map(
    entries.map(([environment, name]) => {
      const where = configPath.at(environment);
      if (typeof name !== "string") throw where.invalid(name, formatNames(names));
      if (!names.includes(name)) throw where.unknown(name, "a backend", names);
      return [environment, name];
    }),
  );
}

function readSchemes(
  given: unknown,
  configPath: ConfigPath,
  folder: string,
): ReadonlyMap<string, string> {
  const entries = recordEntries(
    given ?? {},
    configPath,
    "an object with a package's name or a path for each scheme",
  );
  return new Map(
    entries.map(([scheme, name]) => {
      const where = configPath.at(scheme);
      if (!SCHEME.test(scheme))
        throw configPath.error(
          "has a key that is not a valid URL scheme; use lower-case letters without a colon",
        );
      if (typeof name === "string" && (RELATIVE_PATH.test(name) || path.isAbsolute(name)))
        return [scheme, path.resolve(folder, name)];
      if (typeof name !== "string" || !PACKAGE.test(name))
        throw where.invalid(name, "the name of a package, or a path that starts with ./, ../ or /");
      return [scheme, name];
    }),
  );
}
