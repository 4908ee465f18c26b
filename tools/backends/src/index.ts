import type { BackendFixture } from "./fixture.ts";

export { adaptersFolder, openProvider, resolvePackage, withOptions } from "./connect.ts";
export type { BackendFixture, Deployment } from "./fixture.ts";
export { socketsOf } from "./kernel-sockets.ts";
export type {
  Footprint,
  OutageLimits,
  OutageProfile,
  ServerOutageId,
  SharedClient,
} from "./outage-profile.ts";
export { type TimeLimits, timeLimitsOf } from "./time-limits.ts";

/** Every cross-process backend, in the order of reports. Register a new backend with one line here. */
export const fixtures: readonly BackendFixture[] = [
  await import("./file/fixture.ts"),
  await import("./redis/fixture.ts"),
  await import("./redis-sentinel/fixture.ts"),
  await import("./redis-cluster/fixture.ts"),
  await import("./redlock/fixture.ts"),
  await import("./postgres/fixture.ts"),
  await import("./postgres-table/fixture.ts"),
  await import("./mariadb/fixture.ts"),
  await import("./mysql/fixture.ts"),
  await import("./mongodb/fixture.ts"),
  await import("./dynamodb/fixture.ts"),
  await import("./etcd/fixture.ts"),
  await import("./zookeeper/fixture.ts"),
  await import("./kubernetes/fixture.ts"),
].map(({ fixture }) => fixture);

/** The fixtures that the current test command covers: all of them under `npm run test:all`. */
export const testFixtures: readonly BackendFixture[] = fixtures.filter(
  ({ suite }) => suite === "test" || process.env["HOLDFAST_LONG_TESTS"] === "1",
);

/** Returns the fixture with this id, or throws a `RangeError`. */
export function fixtureOf(id: string): BackendFixture {
  const fixture = fixtures.find((candidate) => candidate.id === id);
  if (fixture === undefined) throw new RangeError(`unknown backend "${id}"`);
  return fixture;
}

/** The server programs that the fixtures of a test suite need. */
export function programsOf(suite: BackendFixture["suite"]): BackendFixture["programs"] {
  return fixtures
    .filter((fixture) => suite === "test:all" || fixture.suite === suite)
    .flatMap(({ programs }) => programs);
}
