import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { rootFolder } from "../../scripts/workspace.mjs";

const COMPILE_MS_MAX = 60_000;
const TSC = path.join(rootFolder, "node_modules", "typescript", "bin", "tsc");

/** Strict options, as a careful user would set them. */
const TSCONFIG = {
  compilerOptions: {
    target: "ES2023",
    lib: ["ES2023", "ESNext.Disposable"],
    module: "NodeNext",
    moduleDetection: "force",
    types: ["node"],
    strict: true,
    exactOptionalPropertyTypes: true,
    noUncheckedIndexedAccess: true,
    skipLibCheck: true,
  },
  include: ["**/*.ts"],
};

/**
 * Compiles the TypeScript in `folder` in place. Each subfolder may have its own `node_modules`. Returns one line per
 * compiler error.
 */
export async function compile(folder: string): Promise<readonly string[]> {
  writeFileSync(path.join(folder, "package.json"), JSON.stringify({ type: "module" }));
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(TSCONFIG));
  const options = { cwd: folder, timeout: COMPILE_MS_MAX };
  const output = await promisify(execFile)(
    process.execPath,
    [TSC, "--pretty", "false"],
    options,
  ).then(
    () => "",
    (error: { stdout?: string }) => error.stdout || String(error),
  );
  return output
    .replaceAll(`${folder}/`, "")
    .split(/\n(?=\S)/)
    .filter((line) => line.trim() !== "");
}
