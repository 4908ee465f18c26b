import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeBundles } from "../../../scripts/package/bundle.mjs";

const SOURCE = `export function check(text: string): void {
  try {
    decodeURIComponent(text);
  } catch {
    console.log("rejected");
  }
}
check(process.argv[2]);
`;

test("both builds keep a call whose only effect is that it can throw", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-bundle-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const source = path.join(folder, "source.ts");
  writeFileSync(source, SOURCE);
  writeFileSync(path.join(folder, "package.json"), '{ "type": "module" }');
  await writeBundles({ members: [], entries: { index: [source] }, programs: {} }, folder);
  for (const build of ["index.js", "cjs/index.js"]) {
    const output = execFileSync(process.execPath, [path.join(folder, build), "%"]);
    expect(String(output), build).toBe("rejected\n");
  }
});
