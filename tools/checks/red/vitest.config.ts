import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { defineConfig } from "vitest/config";
import { rootFolder, workspacePackages } from "../../../scripts/workspace.mjs";

/** Contains the patched sources, at their repository paths. Empty for the baseline run. */
const patchedFolder = process.env["HOLDFAST_RED_FOLDER"] ?? "";

/** Short, because a patch that breaks wake-ups is detected by a timeout. */
const TEST_MS_MAX = 6_000;

/**
 * Returns the patched source of a module, or undefined if the patch does not change it.
 *
 * @param id The module's path, possibly with a query string.
 */
function patchedText(id: string): string | undefined {
  const file = path.relative(rootFolder, id.split("?", 1)[0] ?? "");
  const patched = path.join(patchedFolder, file);
  if (patchedFolder === "" || file.startsWith("..") || !existsSync(patched)) return undefined;
  return readFileSync(patched, "utf8");
}

/** Resolves packages to their sources, so that a patch takes effect without a build. */
const alias = workspacePackages()
  .filter(({ published }) => published)
  .flatMap(({ folder, manifest }) =>
    Object.entries((manifest.exports ?? {}) as Record<string, { default?: string }>).flatMap(
      ([subpath, { default: built }]) => {
        if (built === undefined) return [];
        const source = built.replace("./dist/", "./src/").replace(/\.js$/, ".ts");
        const name = path.posix.join(manifest.name, subpath);
        return [{ find: new RegExp(`^${name}$`), replacement: path.join(folder, source) }];
      },
    ),
  );

export default defineConfig({
  root: rootFolder,
  plugins: [{ name: "patched-sources", enforce: "pre", load: patchedText }],
  resolve: { alias },
  test: {
    pool: "forks",
    maxWorkers: 1,
    execArgv: ["--unhandled-rejections=strict", "--expose-gc"],
    setupFiles: patchedFolder === "" ? [] : ["tools/checks/red/skip-after-failure.ts"],
    testTimeout: TEST_MS_MAX,
    hookTimeout: 60_000,
  },
});
