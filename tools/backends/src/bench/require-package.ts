import { createRequire } from "node:module";

/**
 * Loads a CommonJS package with `require`. For packages transpiled from ES modules, the result of `import()` differs
 * between Node and tools such as Vitest.
 */
export const requirePackage: NodeJS.Require = createRequire(import.meta.url);
