import { existsSync, statSync } from "node:fs";
import path from "node:path";
import { UsageError } from "./usage-error.ts";

/**
 * Returns the absolute path of an output file, or undefined if the flag is absent. Throws a {@link UsageError} for an
 * invalid path, so that the error is reported before a long run instead of after it.
 */
export function readOutputFile(flag: string, input: unknown): string | undefined {
  if (input === undefined) return undefined;
  if ((typeof input !== "string" && typeof input !== "number") || input === "-") {
    throw new UsageError(`--${flag} takes the path of one file to write`);
  }
  const file = path.resolve(String(input));
  if (!existsSync(path.dirname(file))) {
    throw new UsageError(`--${flag} cannot write ${file}: its folder does not exist`);
  }
  if (existsSync(file) && statSync(file).isDirectory()) {
    throw new UsageError(`--${flag} takes a file, and ${file} is a folder`);
  }
  return file;
}
