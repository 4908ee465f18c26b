import type { CaseHistory } from "./case-history.ts";
import type { Harness } from "./harness.ts";

/** Closes the history of a case, and returns the problems that the harness finds in it. */
export async function historyProblems(
  history: CaseHistory,
  harness: Harness,
): Promise<readonly string[]> {
  try {
    const events = await history.events();
    return events.length === 0 ? [] : (harness.checkHistory?.(events) ?? []);
  } finally {
    await history.close();
  }
}
