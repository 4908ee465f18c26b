import { AssertionError } from "node:assert";
import type { LockManager } from "../../../packages/core/dist/index.js";
import { supports } from "../subject.ts";
import { CHECKS } from "./promises.ts";
import type { Route, Trial } from "./routes.ts";

const MESSAGE_LENGTH_MAX = 300;

/**
 * Runs every check on every route that applies to it, each on its own name. All start at once, so that each is the
 * first call after whatever happened to the process. Resolves with one line per failure.
 */
export async function cross(
  clients: { readonly locks: LockManager; readonly peer: LockManager },
  routes: readonly Route[],
): Promise<readonly string[]> {
  const runs = routes.flatMap((route) =>
    CHECKS.flatMap(({ title, call, options, run }) => {
      const trial: Trial = { ...clients, name: crypto.randomUUID(), call, options };
      const isSupported = supports(clients.locks.capabilities, options);
      if (!isSupported || route.appliesTo?.(trial) === false) return [];
      return run(route, trial).then(
        () => [],
        (error: unknown) => `${route.title}: ${title}: ${oneLine(error)}`,
      );
    }),
  );
  return (await Promise.all(runs)).flat();
}

function oneLine(error: unknown): string {
  const text = error instanceof AssertionError ? error.message : String(error);
  return text.replaceAll(/\s+/g, " ").slice(0, MESSAGE_LENGTH_MAX);
}
