import { type Mock, onTestFinished, vi } from "vitest";

/**
 * Records and silences the calls to `process.emitWarning` until the test ends. `HOLDFAST_FORGOTTEN_LEASE` is omitted,
 * because the garbage collector can report a lease of any earlier test in this process at any time.
 */
export function spyOnWarnings(): Mock<typeof process.emitWarning> {
  const warn = vi.fn<typeof process.emitWarning>();
  const spy = vi.spyOn(process, "emitWarning").mockImplementation((...call) => {
    if (call[1]?.code !== "HOLDFAST_FORGOTTEN_LEASE") warn(...call);
  });
  onTestFinished(() => spy.mockRestore());
  return warn;
}

/** Silences the warnings with this code until the test ends. Other warnings are still printed. */
export function silenceWarning(code: string): void {
  const { emitWarning } = process;
  const spy = vi.spyOn(process, "emitWarning").mockImplementation((...call) => {
    if (call[1]?.code !== code) emitWarning(...call);
  });
  onTestFinished(() => spy.mockRestore());
}
