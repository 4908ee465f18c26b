/**
 * Preloaded into the child processes of the conformance suite, so that they load the `holdfast` bundle. Its few files
 * take less CPU time to load than the separate modules of each package.
 */
import { registerHooks } from "node:module";

const DIST = new URL("../../dist/", import.meta.url).href;

registerHooks({
  resolve(specifier, context, nextResolve) {
    const id = /^@holdfast\/(\w+)$/.exec(specifier)?.[1];
    if (id !== undefined) return nextResolve(`${DIST}${id === "core" ? "index" : id}.js`, context);
    if (specifier.startsWith(".") || !context.parentURL?.startsWith(DIST)) {
      return nextResolve(specifier, context);
    }
    // The drivers are installed in the adapter's package, not at the root.
    const parentURL = process.env["HOLDFAST_CONFORMANCE_MODULE"];
    return nextResolve(specifier, { ...context, parentURL });
  },
});
