import { expect } from "vitest";
import { nsOf } from "../../src/world/nanoseconds.ts";
import type { World } from "../../src/world/world.ts";

export function sleep(world: World, ms: number): Promise<void> {
  return new Promise((end) => world.scheduler.after(nsOf(ms), end));
}

/** Advances virtual time until `work` settles. */
export async function finish<Result>(world: World, work: Promise<Result>): Promise<Result> {
  let isOver = false;
  const errors: unknown[] = [];
  const end = (): void => {
    isOver = true;
  };
  work.then(end, end);
  await world.run({
    isOver: () => isOver || errors.length > 0,
    settled: () => undefined,
    threw: (error) => errors.push(error),
  });
  expect({ isOver, errors }).toEqual({ isOver: true, errors: [] });
  return await work;
}
