import { AssertionError } from "node:assert";
import { supports } from "../subject.ts";
import { CHECKS, type Check } from "./promises.ts";
import type { Route, Trial } from "./routes.ts";

export type Clients = Pick<Trial, "locks" | "peer">;

const MESSAGE_LENGTH_MAX = 300;

/**
 * Runs every check on every route that applies to it, each on its own name. All start at once, so that each is the
 * first call after whatever happened to the process. Resolves with one line per failure.
 */
export async function cross(
  clients: Clients,
  routes: readonly Route[],
  checks: readonly Check[] = CHECKS,
): Promise<readonly string[]> {
  const runs = routes.flatMap((route) =>
    checks.flatMap(({ title, call, options, run }) => {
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
