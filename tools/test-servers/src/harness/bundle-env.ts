const HOOK = new URL("../../../../test/support/load-bundle.mjs", import.meta.url);

/** The variables with which a child process of the conformance suite loads the `holdfast` bundle. */
export const BUNDLE_ENV = { NODE_OPTIONS: `--import="${HOOK.href}"` };
