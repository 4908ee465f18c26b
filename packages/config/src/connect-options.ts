import type { Clock, Random } from "@holdfast/core";
import type { LocksSettings } from "./locks-fields.ts";
import type { Environment } from "./variables.ts";

/** Options of `connectLocks` and `connectProvider`. They override the configuration. */
export interface ConnectOptions extends LocksSettings {
  /** Name of the backend in the configuration. Default: the environment's backend, or the only backend. */
  readonly backend?: string | undefined;
  /** The key of `environments` that selects the backend. Default: `HOLDFAST_ENV`, then `NODE_ENV`. */
  readonly environment?: string | undefined;
  /** Maps custom URL schemes to package names or to paths relative to `cwd`, in addition to the configuration's `schemes`. Default: none. */
  readonly schemes?: Readonly<Record<string, string>> | undefined;
  /**
   * Path of the configuration file, relative to `cwd`. It takes precedence over `HOLDFAST_URL`, and cannot be combined with
   * a URL or configuration in the first argument. Default: the nearest `holdfast.config.*`.
   */
  readonly configFile?: string | undefined;
  /** Folder in which the search for a configuration file and packages starts. Default: the working directory. */
  readonly cwd?: string | undefined;
  /** Environment variables. Default: `process.env`. */
  readonly env?: Environment | undefined;
  /**
   * The path or `file:` URL of the bundled `holdfast/thread`, which `blockedMsMax` runs. A relative path starts at the
   * working directory. Default: the file in the installed package.
   */
  readonly workerFile?: string | URL | undefined;
  /**
   * Refuse a `postgres://` URL if its database has a lock table, as the CLI does. The backend's own option of this name
   * takes precedence. Default: false.
   */
  readonly refuseLockTable?: boolean | undefined;
  /** Time source, for tests. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** Source of holder IDs and jitter, for tests. Default: the system's random generator. */
  readonly random?: Random | undefined;
}
