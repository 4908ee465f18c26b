import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { Kind, Sharing } from "../subject.ts";

const EXCLUSIVE: Kind = {};
const READER: Kind = { units: 1 };
const SEMAPHORES: readonly Kind[] = [
  { units: 1, atMost: 3 },
  { units: 2, atMost: 3 },
  { units: 1, atMost: 5 },
];
const KINDS: Readonly<Record<Sharing, readonly Kind[]>> = {
  none: [EXCLUSIVE],
  any: [EXCLUSIVE, READER],
  counted: [EXCLUSIVE, EXCLUSIVE, READER, ...SEMAPHORES],
};
const MIN_HOLD_CHANCE = 0.05;
const MIN_HOLD_SHARE_MAX = 0.25;

/** Picks a random lock kind that the backend supports. */
export function drawKind(random: RandomStream, sharing: Sharing | undefined, ttlMs: number): Kind {
  if (sharing === undefined) return EXCLUSIVE;
  const kind = random.pick(KINDS[sharing]);
  if (!random.chance(MIN_HOLD_CHANCE)) return kind;
  return { ...kind, minHoldMs: random.integer(1, MIN_HOLD_SHARE_MAX * ttlMs) };
}
