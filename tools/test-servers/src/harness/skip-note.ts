/** Returns the suffix that explains in a test's title why the test is skipped, or nothing if it can run. */
export function skipNote(canRun: boolean, requirement: string): string {
  return canRun ? "" : ` (skipped: needs ${requirement})`;
}
