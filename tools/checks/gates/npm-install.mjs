import { runProcess } from "../../../scripts/run-process.mjs";

const INSTALL_MS_MAX = 240_000;

/**
 * @param {string[]} args
 * @param {string} cwd
 */
export async function npmInstall(args, cwd) {
  const { code } = await runProcess(
    "npm",
    ["install", "--no-audit", "--no-fund", "--prefer-offline", ...args],
    { cwd, quiet: true, timeoutMs: INSTALL_MS_MAX },
  );
  if (code !== 0) throw new Error(`npm install ${args.join(" ")} failed`);
}
