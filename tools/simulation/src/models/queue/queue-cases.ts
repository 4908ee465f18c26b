import type { ModelCase } from "../model-case.ts";
import { queueModel } from "./queue-model.ts";
import { QUEUE_RULES, type QueueRules, type QueueScope } from "./queue-rules.ts";

const SCOPE: QueueScope = { ticks: 4, copies: 1, doubles: false };

/** Models of the correct queue, bounded so that the tests can explore every state. */
export const SOUND_QUEUE_CASES: readonly ModelCase[] = [
  {
    id: "queue",
    title: "1 holder and 2 waiters, 4 ticks, duplicated joins",
    isBroken: false,
    model: () => queueModel(SCOPE, QUEUE_RULES),
  },
];

/** The correct queue with duplicated notifications and more ticks, for `--deep`. */
export const DEEP_QUEUE_CASES: readonly ModelCase[] = [
  {
    id: "deep-queue",
    title: "1 holder and 2 waiters, 5 ticks, duplicated joins and notifications",
    isBroken: false,
    model: () => queueModel({ ticks: 5, copies: 1, doubles: true }, QUEUE_RULES),
  },
];

/** Variants that each break one rule. */
export const BROKEN_QUEUE_CASES: readonly ModelCase[] = [
  broken("message-believed", "a notification is accepted with any token", "tokenAboveBasis"),
  broken(
    "counts-from-message",
    "a grant by notification counts from its receipt",
    "countsFromBasis",
  ),
  broken("late-join", "a delayed join ignores the tombstone", "seesTombstones"),
  broken("place-kept", "a release in doubt keeps the queue entry", "leavesQueue"),
  broken("no-pump", "a heartbeat does not grant a free lock", "beatsPump"),
];

function broken(id: string, title: string, rule: keyof QueueRules): ModelCase {
  const rules = { ...QUEUE_RULES, [rule]: false };
  return { id, title, isBroken: true, model: () => queueModel(SCOPE, rules) };
}
