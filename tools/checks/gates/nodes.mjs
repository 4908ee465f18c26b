import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { runProcess } from "../../../scripts/run-process.mjs";
import { progress } from "../../../scripts/set-up.mjs";
import { cacheFolder, readJson } from "../../../scripts/workspace.mjs";

/** The supported major versions of Node. */
const NODE_MAJORS = [20, 22, 24];
/** The newest release line, on which the latest drivers are checked. */
const NODE_MAJOR_NEWEST = 26;
const INSTALL_MS_MAX = 240_000;

/** @typedef {{ version: string, program: string }} Node */

/** @type {Map<number, Promise<Node>>} */
const installed = new Map();

/**
 * Returns a Node binary for each supported major version. Versions other than the running one are installed from npm
 * into the cache folder (100 MB each).
 *
 * @param {boolean} isQuick Only the oldest and the newest.
 * @returns {Promise<Node[]>}
 */
export async function installNodes(isQuick) {
  const majors = NODE_MAJORS.filter(
    (_, at) => !isQuick || at === 0 || at === NODE_MAJORS.length - 1,
  );
  /** @type {Node[]} */
  const nodes = [];
  for (const major of majors) nodes.push(await installOnce(major));
  return nodes;
}

export function installNewestNode() {
  return installOnce(NODE_MAJOR_NEWEST);
}

/** @param {number} major */
function installOnce(major) {
  const node = installed.get(major) ?? installNode(major);
  installed.set(major, node);
  return node;
}

/**
 * @param {number} major
 * @returns {Promise<Node>}
 */
async function installNode(major) {
  if (Number(process.versions.node.split(".")[0]) === major) {
    return { version: process.versions.node, program: process.execPath };
  }
  const folder = path.join(cacheFolder, `node-${major}`);
  const program = path.join(folder, "node_modules", "node", "bin", "node");
  if (!existsSync(program)) {
    progress(`installing Node ${major}`);
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, "package.json"), '{ "private": true }');
    await npmInstall([`node@${major}`], folder);
  }
  const { version } = readJson(path.join(folder, "node_modules", "node", "package.json"));
  return { version, program };
}

/**
 * @param {string[]} args
 * @param {string} cwd
 * @param {Node} [node] The Node that runs npm. Default: the one on `PATH`.
 */
export async function npmInstall(args, cwd, node) {
  const env = node && { PATH: path.dirname(node.program) + path.delimiter + process.env["PATH"] };
  const { code } = await runProcess(
    "npm",
    ["install", "--no-audit", "--no-fund", "--prefer-offline", ...args],
    { cwd, ...(env && { env }), quiet: true, timeoutMs: INSTALL_MS_MAX },
  );
  if (code !== 0) throw new Error(`npm install ${args.join(" ")} failed`);
}
