import { markdownTable } from "@holdfast/command-line";
import type { Counterexample, Exploration } from "./explore.ts";
import type { ModelCase } from "./model-case.ts";

export interface Explored {
  readonly modelCase: ModelCase;
  readonly exploration: Exploration;
}

/** A Markdown table of the correct models, with their sizes and verdicts. */
export function soundTable(explored: readonly Explored[]): string {
  return markdownTable(
    ["exploration", "scope", "states", "transitions", "depth", "verdict"],
    explored.map(({ modelCase: { id, title }, exploration }) => [
      `\`${id}\``,
      title,
      count(exploration.stateCount),
      count(exploration.transitionCount),
      String(exploration.depth),
      verdictOf(exploration),
    ]),
  );
}

/** A Markdown table of the broken variants, with the length of each counterexample. */
export function brokenTable(explored: readonly Explored[]): string {
  return markdownTable(
    ["variant", "defect", "states until found", "violated", "steps"],
    explored.map(({ modelCase: { id, title }, exploration }) => [
      `\`${id}\``,
      title,
      count(exploration.stateCount),
      verdictOf(exploration),
      String(exploration.counterexample?.steps.length ?? "-"),
    ]),
  );
}

/** Lists the numbered steps and the violated invariant. */
export function counterexampleText({ steps, invariant }: Counterexample): string {
  const width = String(steps.length).length;
  const lines = steps.map((step, index) => `${String(index + 1).padStart(width)}  ${step}`);
  return [...lines, `Violated: ${invariant}.`].join("\n");
}

function verdictOf({ counterexample }: Exploration): string {
  return counterexample?.invariant ?? "no violation";
}

function count(value: number): string {
  return value.toLocaleString("en-US");
}
