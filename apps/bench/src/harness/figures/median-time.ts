import { medianOf } from "./spread.ts";

const TOTAL_MS_MAX = 500;

/** Repeats a request up to `countMax` times or for half a second, and returns its median duration. */
export async function medianTimeMs(
  request: () => Promise<unknown>,
  countMax: number,
): Promise<number> {
  const timesMs: number[] = [];
  const untilMs = performance.now() + TOTAL_MS_MAX;
  do {
    const startMs = performance.now();
    await request();
    timesMs.push(performance.now() - startMs);
  } while (timesMs.length < countMax && performance.now() < untilMs);
  return medianOf(timesMs);
}
