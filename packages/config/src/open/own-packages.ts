import type { Exports } from "../source/load-module.ts";

/**
 * Loaders for the adapters that ship in the same package as this module. Empty in
 * `@holdfast/config`; `scripts/package/bundle.mjs` generates the table for `holdfast`.
 */
export const OWN_PACKAGES: Readonly<Record<string, () => Promise<Exports>>> = {};
