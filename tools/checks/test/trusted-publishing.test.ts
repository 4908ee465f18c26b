import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { publishedPackages, rootFolder } from "../../../scripts/workspace.mjs";

const WORKFLOW = "release.yml";
const workflow = readFileSync(path.join(rootFolder, ".github", "workflows", WORKFLOW), "utf8");
const publishJob = workflow.slice(workflow.indexOf("\n  publish:"));

/**
 * Shell functions replace the programs, so the commands contact no registry. A repeated publication fails, and so does
 * the trust request for `holdfast`.
 */
const STAND_INS = `
sleep() { :; }
mktemp() { echo "$FOLDER"; }
npm() {
  if [ "$1" != publish ]; then echo "$*"; [ "$3" != holdfast ]; return; fi
  echo "publish $(cat "$2/package.json") $3 $4"
  ! grep -qsFx -f "$2/package.json" "$FOLDER/published" && echo "$(cat "$2/package.json")" >>"$FOLDER/published"
}`;

test("only the job that publishes gets an identity token, and no job gets a secret", () => {
  expect(workflow).not.toMatch(/secrets\.|_authToken/);
  expect(workflow.match(/id-token: write/g)).toHaveLength(1);
  expect(publishJob).toContain("id-token: write");
});

test("after step 1 has reserved holdfast, the owner's loop reserves every package, trusts the workflow, and lists its failures", (context) => {
  context.skip(process.platform === "win32", "the loop needs a POSIX shell");
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-trust-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const page = readFileSync(path.join(rootFolder, "RELEASING.md"), "utf8");
  const loop = /```sh\n([^`]*npm trust[^`]*)```/.exec(page)?.[1];
  const reservation = /```sh\n([^`]*"name":"holdfast"[^`]*)```/.exec(page)?.[1];
  const output = execFileSync("sh", ["-c", `${STAND_INS}\n${reservation}\n${loop}`], {
    cwd: rootFolder,
    env: { ...process.env, FOLDER: folder },
    input: "an-owner/locks\n",
    encoding: "utf8",
  });
  const environment = /^ {4}environment: (\S+)/m.exec(publishJob)?.[1];
  const names = ["holdfast", ...publishedPackages().map(({ manifest }) => manifest.name)];
  const publication = (name: string) =>
    `publish {"name":"${name}","version":"0.0.1","description":"Placeholder"} --access public`;
  expect(
    output
      .replace(/^Repository.*?: /m, "")
      .trim()
      .split("\n"),
  ).toEqual([
    publication("holdfast"),
    ...names.flatMap((name) => [
      publication(name),
      `trust github ${name} --repo an-owner/locks --file ${WORKFLOW} --env ${environment} --allow-publish --yes`,
    ]),
    "npm trust failed for: holdfast",
  ]);
});
