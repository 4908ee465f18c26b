import assert from "node:assert/strict";
import type { Harness } from "./harness.ts";
import { eventually } from "./waits.ts";

/** How long a released or abandoned lock may stay on the backend before it counts as left behind. */
const LEFTOVER_MS_MAX = 4_000;

/** Returns the lock data that the backend stores now. */
export async function storedData(harness: Harness): Promise<readonly string[]> {
  return (await harness.leftovers?.()) ?? [];
}

/** Fails unless the backend soon stores no lock data for which `isOwn` returns true. */
export async function assertNoLeftovers(
  harness: Harness,
  isOwn: (entry: string) => boolean,
): Promise<void> {
  let left: readonly string[] = [];
  await eventually(LEFTOVER_MS_MAX, "the backend is empty", async () => {
    left = (await storedData(harness)).filter(isOwn);
    return left.length === 0;
  }).catch((error: unknown) => {
    if (!(error instanceof assert.AssertionError)) throw error;
    assert.fail(`G-09: left on the backend: ${left.slice(0, 10).join(", ")}`);
  });
}
