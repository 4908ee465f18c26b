import path from "node:path";

/** The files of `npm test`: the unit tests of `packages`, and every file that is named quick. */
export const QUICK = ["packages/{*/src,core/test}/**/*.test.ts", "**/*.quick.test.ts"];

/** `file` is relative to the repository's root. */
export function isQuickFile(file: string): boolean {
  return !file.endsWith(".long.test.ts") && QUICK.some((glob) => path.matchesGlob(file, glob));
}
