import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { readJson, rootFolder } from "../../../scripts/workspace.mjs";
import { runStep } from "../tool.mjs";

const POLL_MS = 20;
const INSTALL_MS_MAX = 600_000;
/** About a third of the lockfile's packages. */
const PARTIAL_PACKAGE_COUNT = 250;
const INSTALLING = "installing dependencies";
const NOTE = "A note for the changelog.";
/** The formatter rewrites this list. */
const CHANGESET = `---\n"@holdfast/core": patch\n---\n\n${NOTE}\n\n* A step.\n`;

/**
 * Mixes `npm install`, `pnpm install` and a killed installation in a clone of the last commit. The root's commands must
 * work after each, and leave `git status` clean. Then sets a new version there, and removes the builds.
 *
 * @returns {Promise<string[]>} The problems found.
 */
export async function cloneProblems() {
  const cwd = mkdtempSync(path.join(tmpdir(), "holdfast-clone-"));
  /** @param {[string, ...string[]]} command */
  const run = (...command) => runStep(command, { cwd });
  const npmInstall = () => run("npm", "install", "--no-audit", "--prefer-offline");
  const { packageManager } = readJson(path.join(rootFolder, "package.json"));
  const pnpmInstall = () => run("npx", "--yes", packageManager, "install");
  /** @type {string[]} */
  const problems = [];
  try {
    await run("git", "clone", "--quiet", rootFolder, ".");
    await killFirstInstallation(cwd);
    await run("npm", "start");

    await npmInstall();
    await run("npm", "start");

    // As if the user had begun with `pnpm install`.
    for (const made of ["package-lock.json", "node_modules"]) {
      rmSync(path.join(cwd, made), { recursive: true });
    }
    await pnpmInstall();
    await npmInstall();
    const { packages } = readJson(path.join(cwd, "package-lock.json"));
    if (Object.keys(packages).some((folder) => folder.includes(".pnpm/")))
      problems.push("npm install resolves the packages that pnpm has linked");
    await pnpmInstall();
    await run("npm", "test", "--", "tools/checks/test/release-plan");

    if ((await run("npm", "start")).includes(INSTALLING))
      problems.push("npm start repeats an installation that is intact");
    const changes = await run("git", "status", "--porcelain");
    if (changes !== "") problems.push(`git status is not clean:\n${changes}`);

    writeFileSync(path.join(cwd, ".changeset", "note.md"), CHANGESET);
    await run("npx", "--yes", packageManager, "changeset", "version");
    if (!readFileSync(path.join(cwd, "CHANGELOG.md"), "utf8").includes(NOTE))
      problems.push("pnpm changeset version does not write the changelog");
    await run("npm", "run", "lint", "--", "CHANGELOG.md");

    await run("npm", "run", "clean");
    const ignored = await run("git", "status", "--porcelain", "--ignored");
    if (ignored.includes("dist/")) problems.push(`npm run clean leaves builds:\n${ignored}`);
    return problems;
  } finally {
    rmSync(cwd, { recursive: true, force: true, maxRetries: 3 });
  }
}

/**
 * Runs `npm start`, and kills its process group while pnpm is writing packages.
 *
 * @param {string} cwd
 */
async function killFirstInstallation(cwd) {
  const child = spawn("npm", ["start"], { cwd, detached: true, timeout: INSTALL_MS_MAX });
  await once(child, "spawn");
  child.stdout.resume();
  child.stderr.pipe(process.stderr);
  while (writtenPackageCount(cwd) < PARTIAL_PACKAGE_COUNT) {
    if (child.exitCode !== null || child.signalCode !== null)
      throw new Error("npm start ended before it had installed the packages; see above");
    await sleep(POLL_MS);
  }
  process.kill(-Number(child.pid), "SIGKILL");
  await once(child, "close");
}

/** @param {string} cwd */
function writtenPackageCount(cwd) {
  const store = path.join(cwd, "node_modules", ".pnpm");
  if (!existsSync(store)) return 0;
  return readdirSync(store).filter((folder) => {
    const [name = ""] = folder.split("@");
    return existsSync(path.join(store, folder, "node_modules", name, "package.json"));
  }).length;
}
