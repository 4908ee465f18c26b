import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LINK, releasedUrl, writePages } from "../../../scripts/package/manual.mjs";
import { publishedPackages } from "../../../scripts/workspace.mjs";

const SITE = "https://github.com/an-owner/locks.js";
const RELEASE = { version: "1.2.3", repository: { url: `git+${SITE}.git` } };

function packedReadme(readme: string, options: Parameters<typeof writePages>[2]): string {
  const folder = mkdtempSync(path.join(tmpdir(), "holdfast-links-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writePages(readme, folder, options);
  return readFileSync(path.join(folder, "README.md"), "utf8");
}

test.each(publishedPackages())("the README of $id links to the manual at the tag", (member) => {
  const text = packedReadme(`${member.path}/README.md`, { hasManual: false, release: RELEASE });
  expect(text).toContain(`](${SITE}/blob/v1.2.3/docs/`);
  expect(text.match(LINK)).toBeNull();
});

test("a link keeps its anchor", () => {
  const options = { hasManual: false, release: RELEASE };
  expect(packedReadme("packages/opentelemetry/README.md", options)).toContain(
    `](${SITE}/blob/v1.2.3/docs/operations/monitoring.md#opentelemetry)`,
  );
});

test("an image leads to the file's content, and a folder to its listing", () => {
  const text = packedReadme("README.md", { hasManual: false, release: RELEASE });
  expect(text).toMatch(/!\[[^\]]+\]\(https:\S+\/raw\/v1\.2\.3\/docs\/workload\.svg\)/);
  expect(releasedUrl("docs/backends", RELEASE, false)).toBe(`${SITE}/tree/v1.2.3/docs/backends`);
});

test("a package with the manual keeps its relative links and images", () => {
  const text = packedReadme("README.md", { hasManual: true, release: RELEASE });
  expect(text).toMatch(/!\[[^\]]+\]\(docs\/workload\.svg\)/);
  expect(text).not.toContain(SITE);
});

test.each([
  "an-owner/locks.js",
  "github:an-owner/locks.js",
  "github:an-owner/locks.js#main",
  SITE,
  `${SITE}/`,
  `git+${SITE}.git`,
  "git://github.com/an-owner/locks.js.git",
  "git@github.com:an-owner/locks.js.git",
  "git+ssh://git@github.com/an-owner/locks.js.git",
  "git+ssh://git@github.com:an-owner/locks.js.git",
  "https://user:secret@github.com/an-owner/locks.js.git",
])("the repository %s gives the same URL as a string and as an object", (url) => {
  for (const repository of [url, { url }]) {
    expect(releasedUrl("LICENSE", { ...RELEASE, repository }, false)).toBe(
      `${SITE}/blob/v1.2.3/LICENSE`,
    );
  }
});

test("the repository's directory precedes the path", () => {
  const release = { ...RELEASE, repository: { url: SITE, directory: "libs/locks" } };
  expect(releasedUrl("LICENSE", release, false)).toBe(`${SITE}/blob/v1.2.3/libs/locks/LICENSE`);
});

test.each([
  {},
  { repository: "gitlab:an-owner/locks" },
  { repository: "gist:11081aaa281" },
  { repository: { url: "git+https://git.invalid/an-owner/locks.git" } },
])("with %j, a link becomes text with the file's location", (fields) => {
  const options = { hasManual: false, release: { version: "1.2.3", ...fields } };
  expect(packedReadme("packages/etcd/README.md", options)).toContain(
    "(`docs/backends/etcd.md` in `@holdfast/core`)",
  );
});
