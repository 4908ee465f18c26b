import type { SavedResult } from "../json/read-result.ts";

/** The time at which a run started, to the second, because that names the run. */
export function startText({ startedAt }: SavedResult): string {
  if (startedAt === undefined) return "at an unknown time";
  return new Date(startedAt).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "long" });
}
