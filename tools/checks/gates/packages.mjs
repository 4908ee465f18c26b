import path from "node:path";
import { mapConcurrently } from "../map-concurrently.mjs";
import { packedPackages } from "../release/publish.mjs";
import { toolPasses } from "../tool.mjs";

/** Runs publint and "Are the types wrong?" on each packed package. */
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
    return isPublishable && hasTypes ? [] : [`${path.basename(tarball)}: see above`];
  });
  return results.flat();
}
