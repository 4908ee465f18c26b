import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { memoryFolder } from "../../../scripts/memory-folder.mjs";
import { runProcess } from "../../../scripts/run-process.mjs";
import { rootFolder, writeJson } from "../../../scripts/workspace.mjs";
import { packedPackages } from "../release/publish.mjs";
import { toolFile } from "../tool.mjs";
import { npmInstall } from "./npm-install.mjs";

const GUIDE = "docs/guides/writing-a-backend.md";
const STEP_MS_MAX = 300_000;
/** The initials of case ids. The cases mostly wait, so these parts run at the same time. */
const PARTS = ["a-k", "l-q", "r-z"];
/** Room for the database and the write-ahead log of each part. */
const DATABASES_BYTES = 32 * 2 ** 20;
const TSCONFIG = {
  extends: path.join(rootFolder, "tsconfig.base.json"),
  compilerOptions: { noEmit: true, checkJs: true, isolatedDeclarations: false },
  include: ["backend"],
};
/** One run of this case seldom has a grant, a deletion and the next grant in the same millisecond. */
const DATA_LOSS_PROGRAM = `
import { cases, factsOf, runCase } from "holdfast/conformance";
import { createHarness } from "./backend/harness.mts";

const harness = createHarness();
const facts = await factsOf(harness);
const dataLoss = cases.find(({ id }) => id === "fencing-over-data-loss");
for (let run = 0; run < 300; run += 1) await runCase(dataLoss, facts, harness);
await harness.close();
`;

/** @typedef {{ cwd: string, env?: Record<string, string> }} Project */

/**
 * Follows the guide in an empty project.
 *
 * @returns {Promise<string[]>} The problems found.
 */
export async function sqliteExampleProblems() {
  const { tarball } =
    (await packedPackages()).find(({ spec }) => spec.startsWith("holdfast@")) ?? {};
  if (tarball === undefined) return ["the holdfast package was not packed"];
  const cwd = mkdtempSync(path.join(tmpdir(), "holdfast-sqlite-"));
  const project = { cwd };
  // The harness creates its database in TMPDIR. After an installation, one commit to disk can outlast a case's TTL.
  const parent = memoryFolder(DATABASES_BYTES) ?? tmpdir();
  const TMPDIR = mkdtempSync(path.join(parent, `holdfast-sqlite-${process.pid}-`));
  try {
    writeJson(path.join(cwd, "package.json"), { private: true });
    writeJson(path.join(cwd, "tsconfig.json"), TSCONFIG);
    writeFileSync(path.join(cwd, "data-loss.mjs"), DATA_LOSS_PROGRAM);
    await npmInstall([tarball, "@types/node@26"], cwd);
    return [
      ...(await commandProblems(project, blockInGuide("cp "))),
      ...(await commandProblems(project, `"${toolFile("tsc")}"`)),
      ...(await suiteProblems({ ...project, env: { TMPDIR } })),
      ...(await commandProblems({ ...project, env: { TMPDIR } }, "node data-loss.mjs")),
      ...(await configurationProblems(project)),
      ...(await previousReleaseProblems(project)),
    ];
  } finally {
    for (const folder of [cwd, TMPDIR]) rmSync(folder, { recursive: true, force: true });
  }
}

/** @param {Project} project */
async function suiteProblems(project) {
  const command = blockInGuide("node --test").replace("--test", "--test --test-reporter=tap");
  const runs = PARTS.map((initials) => {
    const part = command.replace("--test", `--test --test-name-pattern='G-.. [${initials}]'`);
    return commandProblems(project, part, { prints: /^# pass \d{2,}$/m });
  });
  return (await Promise.all(runs)).flat();
}

/** @param {Project} project */
async function configurationProblems(project) {
  const outcomes = [
    { folder: `//${project.cwd}`, prints: /^locked$/m },
    { folder: ".", prints: /expected an absolute path/, fails: true },
  ];
  const problems = [];
  for (const { folder, ...expected } of outcomes) {
    const config = blockInGuide("{").replace("///var/tmp", folder);
    writeFileSync(path.join(project.cwd, "holdfast.config.json"), config);
    problems.push(...(await commandProblems(project, blockInGuide("npx holdfast"), expected)));
  }
  return problems;
}

/**
 * Users have copied the previous release's backend, so it must work unchanged.
 *
 * @param {Project} project
 */
async function previousReleaseProblems(project) {
  const tarballs = `"${path.join(rootFolder, "test/released/packages")}"/*.tgz`;
  const copy = `tar -xzOf ${tarballs} package/examples/sqlite/sqlite.mts > backend/sqlite.mts`;
  return [
    ...(await commandProblems(project, copy)),
    ...(await commandProblems(project, `"${toolFile("tsc")}"`)),
    ...(await configurationProblems(project)),
  ];
}

/** @param {string} start */
function blockInGuide(start) {
  const blocks = readFileSync(path.join(rootFolder, GUIDE), "utf8").split(/^```.*\n/m);
  const block = blocks.find((each) => each.startsWith(start));
  if (block === undefined) throw new Error(`${GUIDE} has no block that starts with ${start}`);
  return block.trim();
}

/**
 * @param {Project} project
 * @param {string} command
 * @param {{ prints?: RegExp, fails?: boolean }} [expected]
 */
async function commandProblems({ cwd, env }, command, { prints = /^/, fails = false } = {}) {
  const options = {
    cwd,
    env: { ...env, HOLDFAST_URL: "" },
    capture: true,
    timeoutMs: STEP_MS_MAX,
  };
  const { code, output } = await runProcess("sh", ["-c", `exec ${command}`], options);
  if ((code !== 0) === fails && prints.test(output)) return [];
  return [`${output}\nUnexpected output or exit code (${code}) of ${command}`];
}
