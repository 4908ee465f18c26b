import nodeModule from "node:module";
import { pathToFileURL } from "node:url";

/** What a module exports. */
export type Exports = Readonly<Record<string, unknown>>;

/** An ES module was requested where only CommonJS can be loaded. The message is the remedy. */
export class ImportUnavailableError extends Error {
  constructor() {
    super(
      "it is an ES module, which Jest loads only with NODE_OPTIONS=--experimental-vm-modules; set that variable, or use CommonJS",
    );
  }
}

/**
 * Imports `file`. Jest has no `import()` by default, so there the module is loaded with Jest's
 * `require`, which shares the test's `process.env` and its copy of Holdfast.
 *
 * @param request What to pass to `require`, and the file to resolve it from. A package must be
 *   requested by name, because `file` may be its ES module build.
 */
export async function loadModule(
  file: string,
  request: { readonly specifier: string; readonly from: string } = { specifier: file, from: file },
): Promise<Exports> {
  try {
    return await import(/* webpackIgnore: true */ /* @vite-ignore */ pathToFileURL(file).href);
  } catch (error) {
    if (!codeOf(error).startsWith("ERR_VM_DYNAMIC_IMPORT_CALLBACK_MISSING")) throw error;
  }
  // Jest replaces the imported `createRequire`. So does webpack, unless the access is indirect.
  const require = Reflect.get(nodeModule, "createRequire")(request.from);
  try {
    const exports = require(request.specifier);
    return { ...exports, default: exports };
  } catch (error) {
    const isEsModule = codeOf(error) === "ERR_REQUIRE_ESM" || isTakenForCommonJs(error);
    throw isEsModule ? new ImportUnavailableError() : error;
  }
}

/** True if loading failed because an ES module was parsed as CommonJS. */
export function isTakenForCommonJs(error: unknown): boolean {
  // Under Jest, the error comes from another realm and fails `instanceof`.
  return /^SyntaxError\b.*(?:outside a module|token 'export')/s.test(String(error));
}

function codeOf(error: unknown): string {
  return String((error as { readonly code?: unknown } | null)?.code);
}
