import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { rootFolder } from "../../../scripts/workspace.mjs";
import { INSTALLATION_PAGES } from "../release/installation-pages.mjs";
import { runStep } from "../tool.mjs";
import { deadLinks } from "./contents.mjs";
import {
  adapterProblems,
  installAdapters,
  installWithoutCore,
  startRecordingRegistry,
} from "./vendored-adapters.mjs";

/** Captures the block for the clone and the next block, which is for the project. */
const COMMANDS =
  /^(npm run vendor .*)\n```\n(?:(?!```).*\n)+```sh\n(cd .*\nnpm install .*\/holdfast\.tgz)$/m;

const PROGRAM = `import { connectLocks } from "holdfast";
const locks = await connectLocks("memory:");
const token = await locks.using("vendored", (lease) => lease.fencingToken);
if (typeof token !== "bigint") throw new Error("no fencing token");
await locks.close();
`;

/**
 * Installs `holdfast` into one project and the separate packages into another, from a clone of the last commit. It then
 * deploys both: it copies them without `node_modules`, deletes the originals and the clone, runs `npm ci` with an empty
 * cache, and takes locks.
 *
 * @returns {Promise<string[]>} The problems found.
 */
export async function vendorInstallProblems() {
  const work = mkdtempSync(path.join(tmpdir(), "holdfast-vendor-"));
  const laptop = path.join(work, "laptop");
  const clone = path.join(laptop, "holdfast");
  const combined = path.join(work, "combined");
  const separate = path.join(work, "separate");
  const registry = await startRecordingRegistry();
  try {
    await runStep(["git", "clone", "--quiet", rootFolder, clone]);
    const output = await runStep(["sh", "-ec", commandsIn(clone)], { cwd: clone });
    await installAdapters(clone, path.join(laptop, "other app"), registry.url);
    const filter = (/** @type {string} */ file) => path.basename(file) !== "node_modules";
    cpSync(path.join(laptop, "my-app"), combined, { recursive: true, filter });
    cpSync(path.join(laptop, "other app"), separate, { recursive: true, filter });
    rmSync(laptop, { recursive: true });
    const emptyCache = `--cache=${path.join(work, "cache")}`;
    await runStep(["npm", "ci", "--offline", emptyCache], { cwd: combined });
    writeFileSync(path.join(combined, "app.mjs"), PROGRAM);
    await runStep([process.execPath, "app.mjs"], { cwd: combined });
    await runStep(["npm", "ci", emptyCache], { cwd: separate });
    const requests = [...registry.requests];
    await installWithoutCore(separate, path.join(work, "without-core"));
    return [
      ...(output.match(/^npm warn .*/gm) ?? []),
      ...deadLinks(combined),
      ...(await adapterProblems(separate)),
      ...requests.map((url) => `npm requested ${url} from the registry`),
    ];
  } finally {
    registry.stop();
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
  const commands = COMMANDS.exec(text)?.slice(1).join("\n");
  if (commands === undefined)
    throw new Error(`npm run vendor is not in ${INSTALLATION_PAGES.join(" or ")}`);
  return commands;
}
