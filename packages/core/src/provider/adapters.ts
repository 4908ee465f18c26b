/** The exports of an adapter package. */
type Exports = Readonly<Record<string, unknown>>;

const KEY = Symbol.for("holdfast.adapters");
const shared = globalThis as { [KEY]?: Map<string, Exports> };
/** Shared by all copies of this package in the process. */
const adapters: Map<string, Exports> = shared[KEY] ?? new Map();
shared[KEY] = adapters;

/**
 * Registers an adapter when its package is imported, so that `connectLocks` finds it in a bundle,
 * which has no `node_modules` to search.
 *
 * @param exports The provider factory and, optionally, `loadDriver(name?)`. `connectLocks` calls
 *   `loadDriver` if it finds no driver on disk; it must reject unless the driver is bundled.
 * @example
 * ```ts
 * offerAdapter("@holdfast/redis", { redis, loadDriver });
 * ```
 */
export function offerAdapter(packageName: string, exports: Exports): void {
  adapters.set(packageName, exports);
}

/**
 * Returns what a package registered with `offerAdapter`, if it has been imported.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * const isImported = offeredAdapter("@holdfast/redis") !== undefined;
 * ```
 */
export function offeredAdapter(packageName: string): Exports | undefined {
  return adapters.get(packageName);
}
