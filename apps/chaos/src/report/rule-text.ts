import { counted } from "@holdfast/command-line";
import type { Problem } from "../run/problem.ts";

/**
 * Formats the number of violations of a rule. One stale holder can overlap many grants, so the number of distinct
 * holders is added for `exclusion`.
 */
export function ruleText(rule: string, problems: readonly Problem[]): string {
  const broken = problems.filter((problem) => problem.rule === rule);
  if (rule !== "exclusion") return `${rule}: ${broken.length}`;
  const holders = new Set(broken.map(({ events }) => events[0]?.hold));
  return `${rule}: ${broken.length} (overlapping ${counted(holders.size, "holder")})`;
}
