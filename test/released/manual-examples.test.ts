import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { snippetsOf } from "../snippets/snippet.ts";
import { SnippetProject } from "../snippets/snippet-project.ts";
import { withServerUrls } from "../snippets/snippet-servers.ts";
import { Installations } from "./installations.ts";

/** Users copy examples from the manual, so those of a released manual must compile with the current package. */
const installations = new Installations();
const project = new SnippetProject();
const released = installations.packageOf("17b08522", "holdfast");

const snippets = readdirSync(released, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".md") && file !== "CHANGELOG.md")
  .flatMap((file) => snippetsOf(file, readFileSync(path.join(released, file), "utf8")))
  .filter(({ kind }) => kind === "run" || kind === "fragment")
  .map(withServerUrls);

beforeAll(() => project.compile(snippets));

afterAll(() => {
  project.remove();
  installations.remove();
});

test("the examples in the manual of 17b08522 compile", () => {
  expect(snippets.length).toBeGreaterThan(50);
  expect(snippets.flatMap((snippet) => project.errorsOf(snippet))).toEqual([]);
});
