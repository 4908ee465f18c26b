import type { BackendOptions } from "./kinds/kind-table.ts";
import type { LocksSettings } from "./locks-fields.ts";

/** The contents of a configuration file. `${NAME}` in a string expands to an environment variable. */
export interface HoldfastConfig {
  /** Path of the JSON Schema, for editors. Holdfast ignores it. */
  readonly $schema?: string | undefined;
  /** Options of `createLocks` for all backends. Each backend can override them. Default: none. */
  readonly defaults?: LocksSettings | undefined;
  /** Backends by name, each a URL or an options object. At least one is required. */
  readonly backends: Readonly<Record<string, string | BackendOptions>>;
  /** Maps each environment to a backend name. Default: none, which selects the only backend. */
  readonly environments?: Readonly<Record<string, string>> | undefined;
  /**
   * Maps custom URL schemes to modules that export `holdfastBackend`: a package name, or a path such as `./mine.js`,
   * relative to the configuration file. Default: none.
   */
  readonly schemes?: Readonly<Record<string, string>> | undefined;
}

/** A configuration whose backend URLs may be undefined, as `process.env.NAME` is. Such a backend fails only if it is used. */
export interface HoldfastConfigInput extends Omit<HoldfastConfig, "backends"> {
  /** Backends by name, each a URL or an options object. At least one is required. */
  readonly backends: Readonly<
    Record<
      string,
      string | undefined | (Omit<BackendOptions, "url"> & { readonly url: string | undefined })
    >
  >;
}

/**
 * Returns `config` unchanged, to provide type checking and completion in a configuration file.
 *
 * @example
 * ```ts
 * export default defineConfig({ backends: { main: "redis://localhost:6379" } });
 * ```
 * @throws Never. `connectLocks` validates the configuration.
 */
export function defineConfig(config: HoldfastConfigInput): HoldfastConfig {
  return config as HoldfastConfig;
}
