import path from "node:path";

/** The long files that `test:ci` runs, because they complete the conformance suite and the histories on every backend. */
export const LONG_NAMES_IN_CI = "conformance*|histories*";

/** The files of `.ci/run` that run more seeds, cases, drivers or backends if `HOLDFAST_LONG_TESTS` is set. */
const EXTENDED = [
  "examples/third-party-provider/test/conformance.test.ts",
  "packages/cli/test/run.test.ts",
  "packages/config/test/connect.test.ts",
  "packages/config/test/swap.quick.test.ts",
  "packages/conformance/test/conformance-table.test.ts",
  "packages/postgres/test/other-drivers.test.ts",
  "packages/redis/test/first-connection.test.ts",
  "packages/redis/test/loss-guard.test.ts",
  "packages/redis/test/release-outcome.test.ts",
  "packages/redis/test/waiting.test.ts",
  "test/api/changing-backends.test.ts",
  "test/api/listing.test.ts",
  "test/api/lock-types.quick.test.ts",
  "test/api/set-round-trips.test.ts",
  "test/api/specification-in-thread.test.ts",
  "test/api/specification.test.ts",
  "test/manual/readme-snippets.test.ts",
  "test/outages/dead-address.test.ts",
  "test/outages/lost-packets.test.ts",
  "test/released/manual-examples.test.ts",
  "test/released/side-by-side.test.ts",
  "tools/simulation/test/differential.test.ts",
  "tools/simulation/test/etcd-differential.test.ts",
  "tools/simulation/test/sim-seeds.test.ts",
];

/** Whether `npm run test:long` runs the file, which is relative to the repository's root. */
export function isLongFile(file: string): boolean {
  return (
    EXTENDED.includes(file) || path.matchesGlob(file, `**/!(${LONG_NAMES_IN_CI}).long.test.ts`)
  );
}
