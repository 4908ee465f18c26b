import path from "node:path";
import {
  beginInstallation,
  discardStaleRecords,
  finishInstallation,
  isInstalled,
} from "./installation-state.mjs";
import { runProcess } from "./run-process.mjs";
import { StepFailure } from "./step-failure.mjs";
import { readJson, rootFolder } from "./workspace.mjs";

/** @param {string} line */
export function progress(line) {
  process.stderr.write(`holdfast: ${line}\n`);
}

/**
 * Runs the pnpm version that `packageManager` names, through npx.
 *
 * @param {readonly string[]} pnpmArguments
 * @param {import("./run-process.mjs").RunOptions} [options]
 */
export function runPnpm(pnpmArguments, options = {}) {
  const { packageManager } = readJson(path.join(rootFolder, "package.json"));
  return runProcess("npx", ["--yes", packageManager, ...pnpmArguments], {
    ...options,
    env: { TURBO_TELEMETRY_DISABLED: "1", TURBO_NO_UPDATE_NOTIFIER: "1", ...options.env },
  });
}

/** Installs the dependencies, unless the last installation is current and intact. */
export async function install() {
  if (isInstalled()) return;
  progress("installing dependencies; the first run takes a minute or two");
  beginInstallation();
  discardStaleRecords();
  // pnpm cannot prompt here before it replaces a `node_modules` that was installed with other settings.
  const flags = ["--frozen-lockfile", "--config.confirmModulesPurge=false"];
  const { code, interrupted } = await runPnpm(["install", ...flags], { quiet: true });
  if (code !== 0 || interrupted) {
    throw new StepFailure(
      code,
      interrupted,
      "The packages could not be installed. If a package.json changed, run " +
        "`npm run sync` and commit pnpm-lock.yaml; otherwise check that " +
        "npm's registry can be reached (`npm ping`).",
    );
  }
  finishInstallation();
}

/**
 * Brings every `dist` up to date; unchanged packages come from turbo's cache.
 *
 * @param {string} [onlyPackage] Builds only this package and its dependencies.
 */
export async function build(onlyPackage) {
  progress("building");
  const tasks = onlyPackage === undefined ? ["build", "bundle"] : [`${onlyPackage}#build`];
  const { code, interrupted } = await runTurbo(tasks);
  if (code !== 0) throw new StepFailure(code, interrupted, "The build failed; see above.");
}

/** @param {string[]} tasks From turbo.json. Output is printed only on failure. */
export function runTurbo(tasks) {
  const flags = ["--output-logs=errors-only", "--no-color"];
  return runPnpm(["exec", "turbo", "run", ...tasks, ...flags], { quiet: true });
}
