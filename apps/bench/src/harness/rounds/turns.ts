import { shuffled } from "./shuffled.ts";

/**
 * A machine's speed changes within seconds. Turns of this length let both sides of a ratio run at the same speed, and
 * their sum still includes garbage collection.
 */
export const TURN_SECONDS = 0.025;

/**
 * Gives every item short turns until it has worked for `seconds`, and at least one. Each pass has a new random order, so
 * that no item always follows the same other item. `takeTurn` returns the seconds that it took, or undefined to give up.
 */
export async function runTurns<Item>(
  items: readonly Item[],
  seconds: number,
  takeTurn: (item: Item, seconds: number) => Promise<number | undefined>,
): Promise<void> {
  const remaining = new Map(items.map((item) => [item, seconds]));
  while (remaining.size > 0) {
    for (const [item, secondsLeft] of shuffled([...remaining])) {
      const took = await takeTurn(item, Math.min(seconds, TURN_SECONDS));
      if (took === undefined || took >= secondsLeft) remaining.delete(item);
      else remaining.set(item, secondsLeft - took);
    }
  }
}
