import { hash } from "node:crypto";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { relativePath, rootFolder } from "../../scripts/workspace.mjs";

/** These files take the longest: they cover every backend or driver, have slow expiry, or run among unit tests. */
const SLOWEST =
  /\.quick\.|^test\/api\/(?:specification\.|changing|histories)|^packages\/(?:red\w+|dynamodb|kubernetes)\/test\/conformance.*\.long\./;
/** These files create millions of promises, which cost far more once another file has enabled async hooks in the worker. */
const FIRST =
  /^packages\/core\/test\/(?:lease-table\/(?:fleet|time-bound)|quorum\/sharing|waiting\/foreign-lock-fairness)\.test/;
/** Files that can take a minute or more. */
const SLOW = /\.long\.|\/conformance[^/]*$|^test\/(?:api|released)\/|^packages\/cli\/test\//;

/**
 * Runs the projects in their configured order, and the files of each project in a fixed pseudorandom order.
 * Neighboring files tend to be all CPU-bound or all waiting for TTLs; mixing them keeps the load even.
 */
export class FileOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((a, b) => this.#position(a) - this.#position(b));
  }

  #position({ project, moduleId }: TestSpecification): number {
    const file = relativePath(rootFolder, moduleId);
    const fraction = hash("sha256", file, "buffer").readUInt32BE() / 2 ** 32;
    return this.ctx.projects.indexOf(project) + fraction * shareOf(file);
  }
}

/** The fraction of its project within which a file starts, so that no slow file runs alone at the end. */
function shareOf(file: string): number {
  if (FIRST.test(file)) return 0;
  if (SLOWEST.test(file)) return 0.2;
  return SLOW.test(file) ? 0.6 : 1;
}
