import { execFileSync } from "node:child_process";
import path from "node:path";
import { mapConcurrently } from "../map-concurrently.mjs";
import { packedPackages } from "../release/publish.mjs";
import { toolPasses } from "../tool.mjs";
import { contentProblems } from "./contents.mjs";

/** Runs publint and "Are the types wrong?" on each packed package, and checks what it contains. */
export async function packageProblems() {
  const results = await mapConcurrently(await packedPackages(), async ({ tarball }) => {
    const isPublishable = await toolPasses("publint", ["run", "--strict", tarball]);
    const hasTypes = await toolPasses("attw", [
      tarball,
      "--profile",
      "strict",
      "--exclude-entrypoints",
      "schema.json",
    ]);
    const failed = isPublishable && hasTypes ? [] : [`${path.basename(tarball)}: see above`];
    return [...failed, ...tarballProblems(tarball)];
  });
  return results.flat();
}

/** @param {string} tarball */
function tarballProblems(tarball) {
  const title = path.basename(tarball);
  const listing = execFileSync("tar", ["-tzf", tarball], { encoding: "utf8" });
  const manifest = execFileSync("tar", ["-xzOf", tarball, "package/package.json"], {
    encoding: "utf8",
  });
  return [
    ...contentProblems(
      title,
      listing
        .trim()
        .replaceAll(/^package\//gm, "")
        .split("\n"),
    ),
    ...("scripts" in JSON.parse(manifest) ? [`${title} has scripts, which npm warns about`] : []),
  ];
}
