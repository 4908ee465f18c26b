import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { runProcess } from "../../../scripts/run-process.mjs";
import { rootFolder } from "../../../scripts/workspace.mjs";
import { INSTALLATION_PAGES } from "../release/installation-pages.mjs";
import { deadLinks } from "./contents.mjs";

const STEP_MS_MAX = 600_000;
const COMMANDS = /^npm run vendor .*\n.*$/m;

const PROGRAM = `import { connectLocks } from "holdfast";
const locks = await connectLocks("memory:");
const token = await locks.using("vendored", (lease) => lease.fencingToken);
if (typeof token !== "bigint") throw new Error("no fencing token");
await locks.close();
`;

/**
 * Runs the documented installation in a clone of the last commit. It then deploys the project: it copies the project
 * without `node_modules`, deletes the original and the clone, runs `npm ci` with an empty cache, and takes a lock.
 *
 * @returns {Promise<string[]>} The problems found.
 */
export async function vendorInstallProblems() {
  const work = mkdtempSync(path.join(tmpdir(), "holdfast-vendor-"));
  const laptop = path.join(work, "laptop");
  const clone = path.join(laptop, "holdfast");
  const deployed = path.join(work, "deployed");
  try {
    await run(["git", "clone", "--quiet", rootFolder, clone], work);
    const output = await run(["sh", "-ec", commandsIn(clone)], clone);
    const filter = (/** @type {string} */ file) => path.basename(file) !== "node_modules";
    cpSync(path.join(laptop, "my-app"), deployed, { recursive: true, filter });
    rmSync(laptop, { recursive: true });
    await run(["npm", "ci", "--offline", `--cache=${path.join(work, "cache")}`], deployed);
    writeFileSync(path.join(deployed, "app.mjs"), PROGRAM);
    await run([process.execPath, "app.mjs"], deployed);
    return [...(output.match(/^npm warn .*/gm) ?? []), ...deadLinks(deployed)];
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/**
 * Returns the commands of the first page that has them, so that the README can drop them once Holdfast is on npm.
 *
 * @param {string} clone
 */
function commandsIn(clone) {
  const text = INSTALLATION_PAGES.map((page) => readFileSync(path.join(clone, page), "utf8")).join(
    "\n",
  );
  const commands = COMMANDS.exec(text)?.[0];
  if (commands === undefined)
    throw new Error(`npm run vendor is not in ${INSTALLATION_PAGES.join(" or ")}`);
  return commands;
}

/**
 * @param {[string, ...string[]]} command
 * @param {string} cwd
 */
async function run([program, ...args], cwd) {
  const options = { cwd, quiet: true, timeoutMs: STEP_MS_MAX };
  const { code, output } = await runProcess(program, args, options);
  if (code !== 0) throw new Error(`${program} ${args.join(" ")} failed; see above`);
  return output;
}
