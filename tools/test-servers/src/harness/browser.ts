import { findLocalBinary } from "./local-binary.ts";
import type { ProgramKind } from "./program-kind.ts";

/** The browser for page tests. It is not a server: tests launch it through their own driver. */
export const browserKind: ProgramKind = {
  name: "chromium",
  binary: "chromium",
  debianPackages: ["chromium"],
};

/** Returns the browser's path, or undefined if it is not installed. */
export function browserProgram(): string | undefined {
  return findLocalBinary(browserKind.binary);
}
