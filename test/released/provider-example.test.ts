import { execFile } from "node:child_process";
import { cpSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { rootFolder } from "../../scripts/workspace.mjs";
import { Installations, PREVIOUS } from "./installations.ts";

const TSC = path.join(rootFolder, "node_modules", "typescript", "bin", "tsc");
const TSCONFIG = {
  extends: path.join(rootFolder, "tsconfig.base.json"),
  compilerOptions: { rootDir: "src", outDir: "dist" },
  include: ["src"],
};

/** `npm run check -- sqlite` tests the guide's other example. */
test("the provider in the previous release's guide compiles and locks unchanged", async () => {
  const installations = new Installations();
  onTestFinished(() => installations.remove());
  const cwd = installations.folderOf("current");
  const released = installations.packageOf(PREVIOUS, "holdfast");
  const example = path.join(released, "examples", "third-party-provider", "src");
  cpSync(example, path.join(cwd, "src"), { recursive: true });
  writeFileSync(path.join(cwd, "tsconfig.json"), JSON.stringify(TSCONFIG));
  const node = (file: string) => promisify(execFile)(process.execPath, [file], { cwd });

  expect((await node(TSC).catch((error) => error)).stdout).toBe("");
  expect((await node("dist/main.js")).stdout).toBe(
    "first holds orders/42\nsecond is refused\nsecond holds orders/42, with a larger token: true\n",
  );
});
