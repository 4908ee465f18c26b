import { spawnSync } from "node:child_process";
import { findServer } from "@holdfast/test-servers";

/** True if this Java can run a source file. */
export function hasCompiler(java: string): boolean {
  return spawnSync(java, ["--list-modules"]).stdout.includes("jdk.compiler");
}

export async function ensureJdk(): Promise<void> {
  const debianPackages = ["default-jdk-headless"];
  const kind = { name: "jdk", binary: "java", accepts: hasCompiler, debianPackages };
  const found = await findServer(kind, { install: true });
  if (!found.available) throw new Error(found.explanation);
}
