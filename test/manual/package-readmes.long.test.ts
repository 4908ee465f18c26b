import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { runProcess } from "../../scripts/run-process.mjs";
import { publishedPackages } from "../../scripts/workspace.mjs";
import { snippetsOf } from "./snippet.ts";
import { SnippetProject } from "./snippet-project.ts";
import { SnippetServers, withServerUrls } from "./snippet-servers.ts";

const packages = publishedPackages();
const servers = new SnippetServers();

beforeAll(async () => {
  const args = ["scripts/make-package.mjs", ...packages.map(({ folder }) => folder)];
  expect(await runProcess(process.execPath, args, { capture: true })).toMatchObject({ code: 0 });
});
afterAll(() => servers.stop());

const readmes = packages.flatMap(({ id, folder, manifest }) => {
  const snippets = snippetsOf(id, readFileSync(path.join(folder, "README.md"), "utf8"));
  return snippets.length === 0 ? [] : { id, manifest, snippets: snippets.map(withServerUrls) };
});

test.each(readmes)("the README of $id needs only that package and its peers", async (readme) => {
  const { name, peerDependencies = {} } = readme.manifest;
  const project = new SnippetProject([name, ...Object.keys(peerDependencies)]);
  onTestFinished(() => project.remove());
  await project.compile(readme.snippets);
  for (const snippet of readme.snippets) {
    expect(project.errorsOf(snippet)).toEqual([]);
    if (snippet.kind === "run") await project.run(snippet, await servers.urlsFor(snippet));
  }
});
