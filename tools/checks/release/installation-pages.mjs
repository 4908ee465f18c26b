import { readFileSync } from "node:fs";
import path from "node:path";
import { rootFolder } from "../../../scripts/workspace.mjs";

/** The pages that tell users how to install Holdfast, relative to the root. */
export const INSTALLATION_PAGES = ["README.md", "docs/getting-started/installation.md"];
const NOTICE = /not\s+yet\s+on\s+npm/i;
const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/;

/**
 * Throws if a page says that Holdfast is not yet on npm, because the pages of a published version cannot be corrected.
 * A loopback registry is accepted, so that a release can be rehearsed.
 *
 * @param {string} registry A URL.
 * @param {string} [folder] The root of the repository.
 */
export function checkInstallationPages(registry, folder = rootFolder) {
  if (LOOPBACK.test(new URL(registry).hostname)) return;
  const outdated = INSTALLATION_PAGES.filter((page) =>
    NOTICE.test(readFileSync(path.join(folder, page), "utf8")),
  );
  if (outdated.length === 0) return;
  throw new Error(
    `nothing was published, because "not yet on npm" is still in ${outdated.join(" and ")}; ` +
      'follow "Before the first release" in RELEASING.md',
  );
}
