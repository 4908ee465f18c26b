import type { ManualClock } from "@holdfast/core";
import type { RedisServer } from "@holdfast/test-servers";

const STEP_MS = 5;
const LIMIT_MS = 10_000;

/**
 * Advances the clock until `work` has settled. Each step waits for a round trip to the server, so that a loaded machine
 * does not make requests time out.
 */
export async function advanceUntil<Result>(
  { clock, server }: { readonly clock: ManualClock; readonly server: RedisServer },
  work: Promise<Result>,
): Promise<Result> {
  let isSettled = false;
  void Promise.allSettled([work]).then(() => (isSettled = true));
  for (let ms = 0; !isSettled; ms += STEP_MS) {
    if (ms >= LIMIT_MS) throw new Error(`the call did not end within ${LIMIT_MS} ms`);
    await server.command("PING");
    await clock.advance(STEP_MS);
  }
  return await work;
}
