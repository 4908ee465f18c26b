import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { file, systemClock } from "@holdfast/core";
import { afterAll, describe, test } from "vitest";
import { runConformance } from "../src/index.ts";

const folder = mkdtempSync(path.join(tmpdir(), "holdfast-file-"));

/** Returns the locks that have not expired. */
function held(): readonly string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return files.filter((file) => {
    const [, endsAtMs] = /\.(\d+)\.\w+$/.exec(file) ?? [];
    return endsAtMs !== undefined && Number(endsAtMs) > systemClock.bootMs();
  });
}

/** Removes all stored lock data. */
async function removeAll(): Promise<void> {
  for (const each of readdirSync(folder)) rmSync(path.join(folder, each), { recursive: true });
}

await runConformance({
  harness: {
    name: "file",
    revision: 3,
    open: async () => file({ folder }),
    faults: { forget: removeAll, deleteOutside: removeAll },
    child: {
      module: new URL("file-child.mjs", import.meta.url).href,
      env: { HOLDFAST_TEST_FOLDER: folder },
    },
    leftovers: async () => held(),
    close: async () => rmSync(folder, { recursive: true, force: true }),
  },
  runner: { describe, test, after: afterAll },
});
