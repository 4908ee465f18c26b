/** The files of `npm test`: the unit tests of `packages`, and every file that is named quick. */
export const QUICK = ["packages/{*/src,core/test}/**/*.test.ts", "**/*.quick.test.ts"];

/** The same files as a regular expression, which unlike the globs also matches a path outside the repository. */
const QUICK_PATH =
  /^packages\/(?:[^/]+\/src|core\/test)\/.*(?<!\.long)\.test\.ts$|\.quick\.test\.ts$/;

/** `file` is relative to the repository's root. */
export function isQuickFile(file: string): boolean {
  return QUICK_PATH.test(file);
}
