import path from "node:path";
import { runProcess } from "../../scripts/run-process.mjs";
import { rootFolder } from "../../scripts/workspace.mjs";

/** These tools are installed at the root, and all others in this package. */
const ROOT_TOOLS = ["tsc", "vitest"];
const checksFolder = path.join(rootFolder, "tools", "checks");

/** @param {string} name */
export function toolFile(name) {
  const home = ROOT_TOOLS.includes(name) ? rootFolder : checksFolder;
  return path.join(home, "node_modules", ".bin", name);
}

/**
 * Runs a tool over the repository, and prints its output if it fails.
 *
 * @param {string} name
 * @param {readonly string[]} toolArguments
 */
export async function toolPasses(name, toolArguments) {
  return (await runProcess(toolFile(name), toolArguments, { quiet: true })).code === 0;
}
