import { LockError } from "../api/lock-error.ts";

/**
 * Reads an export of a dynamically imported driver. Depending on the runtime and the bundler, the
 * exports of a CommonJS driver are on the namespace or only on its `default`.
 *
 * Adapters write `await import("driver")` themselves, directly inside a `try` block: bundlers need
 * the literal name to include the driver, and the `try` to treat it as optional.
 *
 * @throws If the module has no such export. An empty module counts as not installed.
 * @example
 * ```ts
 * try {
 *   return driverExport<ClientConstructor>(pgModule, "Client");
 * } catch (error) {
 *   throw driverError("postgres", "pg", error);
 * }
 * ```
 */
export function driverExport<Export>(namespace: unknown, name: string): Export {
  const module = namespace as Record<string, unknown> & { default?: Record<string, unknown> };
  const found = module[name] ?? module.default?.[name];
  if (found !== undefined) return found as Export;
  // Next.js with webpack replaces an optional peer that is not installed with an empty module.
  if (Object.keys({ ...module, ...module.default }).every((key) => key === "default")) {
    throw Object.assign(new Error("the module is empty"), { code: "MODULE_NOT_FOUND" });
  }
  throw new TypeError(`the module does not export ${name}`);
}

/**
 * Whether an import failed because a package is not installed.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * if (!isModuleMissing(importError)) throw importError;
 * ```
 */
export function isModuleMissing(error: unknown): boolean {
  const code = (error as { readonly code?: unknown } | undefined)?.code;
  return code === "ERR_MODULE_NOT_FOUND" || code === "MODULE_NOT_FOUND";
}

/**
 * Returns the `CONFIG_INVALID` error for a driver that failed to load, including the reason.
 *
 * @example
 * ```ts
 * throw driverError("postgres", "pg", importError);
 * ```
 */
export function driverError(backend: string, driver: string, cause: unknown): LockError {
  const [reason] = String((cause as Partial<Error> | undefined)?.message ?? cause).split("\n");
  const advice = isModuleMissing(cause)
    ? `run npm install ${driver}`
    : `check its version; if the program is bundled, mark ${driver} as external`;
  const message = `${backend}: cannot load the driver ${driver} (${reason}); ${advice}`;
  return new LockError("CONFIG_INVALID", message, { cause });
}
