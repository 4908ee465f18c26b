import { execFile } from "node:child_process";
import { cpSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Observations } from "./comparison.ts";

const PROGRAMS = fileURLToPath(new URL("objects", import.meta.url));

/** Runs Node.js in an installed project, beside the programs in `objects`, and returns its output. */
export async function runInProject(cwd: string, args: readonly string[]): Promise<string> {
  cpSync(PROGRAMS, cwd, { recursive: true });
  // The variables of this test run would reconfigure a test runner in the child process.
  const env = { PATH: process.env["PATH"] };
  return (await promisify(execFile)(process.execPath, args, { cwd, env })).stdout;
}

/** Gives `observations` the titles that they have for a lease and for a nested lease. */
export function ofLeases(observations: Observations): Observations {
  return Object.fromEntries(
    Object.entries(observations).flatMap(([title, value]) => [
      [`lease: ${title}`, value],
      [`nested lease: ${title}`, value],
    ]),
  );
}

/** Gives `observations` the titles that they have for each kind of lease and for a set. */
export function ofHolders(observations: Observations): Observations {
  const ofSet = Object.entries(observations).map(([title, value]) => [`set: ${title}`, value]);
  return { ...ofLeases(observations), ...Object.fromEntries(ofSet) };
}

/** The entries that explain the differences. */
export const ENTRIES = {
  destructuring: "The methods of a lease work after destructuring",
  ownMethods: "The methods of a lease are now its own properties",
  display: "`console.log` and `JSON.stringify` show the name, fencing token and validity",
  owned: "`locks.owned(name, owner)` holds a lock across requests",
  assertions: "Assertions on leases, sets, grants and signals work",
  signalMock: "`signal.throwIfAborted` can be mocked again",
  logging: "A logged lease respects redaction and includes the fields that a program added",
  depth: "Logs obey the depth limit, so a nested set shows `[Object]`",
  adopt: "`tickets.map` accepts a bound `locks.adopt` again",
};
