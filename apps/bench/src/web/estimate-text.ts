import { type Plan, sliceSeconds } from "../method/plan.ts";
import { durationText } from "../report/duration-text.ts";

/** Formats the estimated duration that is shown beside the start button. */
export function estimateText(plan: Plan): string {
  return `takes ${durationText(sliceSeconds(plan))} or more`;
}
