/**
 * Core's unit tests run on a manual clock, and most end while they hold a lease, because nothing is left running.
 * The garbage collector reports those leases during any later test in the process, so a single test cannot capture the
 * warning. This filter drops it if the lease was acquired in such a test. Any other forgotten lease is still printed.
 */
const UNIT_TEST_OF_CORE = /packages[\\/]core[\\/].*\.test\.ts/;

const shared = globalThis as { holdfastFiltersWarnings?: true };
if (shared.holdfastFiltersWarnings === undefined) {
  shared.holdfastFiltersWarnings = true;
  const { emitWarning } = process;
  process.emitWarning = (...call: unknown[]) => {
    const { code, detail = "" } = (call[1] ?? {}) as NodeJS.EmitWarningOptions;
    if (code === "HOLDFAST_FORGOTTEN_LEASE" && UNIT_TEST_OF_CORE.test(detail)) return;
    Reflect.apply(emitWarning, process, call);
  };
}
