/**
 * Some tests abandon a lease: a conformance case does so to provoke the warning, and most of core's unit tests end on a
 * manual clock while they hold one. The garbage collector reports those leases during any later test in the process, so a
 * single test cannot capture the warning. It is therefore not printed if its stack names such a test. Any other forgotten
 * lease is still printed.
 */
const ABANDONING_CODE = /\bacquireAndForget\b|packages[\\/]core[\\/].*\.test\.ts/;

const shared = globalThis as { holdfastFiltersWarnings?: true };
// Node.js prints warnings in a listener of its own, which is the first.
const [print] = process.listeners("warning");
if (shared.holdfastFiltersWarnings === undefined && print !== undefined) {
  shared.holdfastFiltersWarnings = true;
  process.off("warning", print);
  process.on("warning", (warning: Error & { code?: string; detail?: string }) => {
    const isExpected =
      warning.code === "HOLDFAST_FORGOTTEN_LEASE" && ABANDONING_CODE.test(warning.detail ?? "");
    if (!isExpected) print(warning);
  });
}
