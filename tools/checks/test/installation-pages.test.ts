import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeText } from "../../../scripts/workspace.mjs";
import { checkInstallationPages, INSTALLATION_PAGES } from "../release/installation-pages.mjs";

/** The check only parses this URL. */
const PUBLIC = "https://registry.invalid/";

/** A repository in which only `outdated` has the notice, wrapped across two lines. */
function repositoryWith(outdated?: string): string {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-pages-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const page of INSTALLATION_PAGES) {
    const text = page === outdated ? "Holdfast is not yet\non npm." : "npm install holdfast";
    writeText(path.join(folder, page), text);
  }
  return folder;
}

test.each(["README.md", "docs/getting-started/installation.md"])(
  "a release is refused while %s says that Holdfast is not yet on npm",
  (page) => {
    const folder = repositoryWith(page);
    expect(() => checkInstallationPages(PUBLIC, folder)).toThrow(`is still in ${page};`);
  },
);

test("a release is accepted once no page has the notice", () => {
  expect(() => checkInstallationPages(PUBLIC, repositoryWith())).not.toThrow();
});

test.each(["127.0.0.1", "localhost", "[::1]"])("a registry on %s accepts the notice", (host) => {
  const folder = repositoryWith("README.md");
  expect(() => checkInstallationPages(`http://${host}:4873/`, folder)).not.toThrow();
});

test.each(["localhost.invalid", "127.0.0.1.invalid"])("%s is not a loopback registry", (host) => {
  const folder = repositoryWith("README.md");
  expect(() => checkInstallationPages(`https://${host}/`, folder)).toThrow("not yet on npm");
});
