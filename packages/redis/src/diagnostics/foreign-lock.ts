import type { LockState } from "@holdfast/core/provider";
import type { Runner } from "../locks/runner.ts";
import { OTHER_TYPE } from "../protocol/lock-scripts.ts";
import { remainingOf } from "../protocol/reply.ts";
import { evalsha, script } from "../protocol/script.ts";

/** PTTL is wrapped in a script, because the cluster runner can route only scripts to the node of their key. */
const TIME_LEFT = script("return tostring(redis.call('PTTL', KEYS[1]))");
const NO_KEY = "-2";

/** Inspects another library's lock that is not a string, such as a Redisson hash. Its holders cannot be told apart. */
export async function inspectOtherType(
  runner: Runner,
  name: string,
  key: string,
): Promise<LockState> {
  const pttl = await runner.run({
    script: TIME_LEFT,
    command: evalsha(TIME_LEFT, "1", key),
    lockName: name,
    decode: ({ reply }) => String(reply),
  });
  if (pttl === NO_KEY) return { name, held: false };
  const remainingMs = remainingOf(pttl);
  return {
    name,
    held: true,
    incarnation: OTHER_TYPE,
    ...(remainingMs !== undefined && { remainingMs }),
  };
}
