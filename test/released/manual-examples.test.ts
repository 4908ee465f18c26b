import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { snippetsOf } from "../manual/snippet.ts";
import { SnippetProject } from "../manual/snippet-project.ts";
import { withServerUrls } from "../manual/snippet-servers.ts";
import { Installations, releasesSince } from "./installations.ts";

/** Users copy examples from the manual, so those of a released manual must compile with the current package. */
const installations = new Installations();

afterAll(() => installations.remove());

test.each(releasesSince("0.1.0"))("the examples in the manual of %s compile", async (release) => {
  const released = installations.packageOf(release, "holdfast");
  const snippets = readdirSync(released, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md") && file !== "CHANGELOG.md")
    .flatMap((file) => snippetsOf(file, readFileSync(path.join(released, file), "utf8")))
    .filter(({ kind }) => kind === "run" || kind === "fragment")
    .map(withServerUrls);
  expect(snippets.length).toBeGreaterThan(50);

  const project = new SnippetProject();
  onTestFinished(() => project.remove());
  await project.compile(snippets);
  expect(snippets.flatMap((snippet) => project.errorsOf(snippet))).toEqual([]);
});
