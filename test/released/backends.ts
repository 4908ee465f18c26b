import { testFixtures } from "../../tools/backends/dist/index.js";
import { RELEASES, type Release, type Version } from "./installations.ts";

/** The release that introduced each backend. A new backend is added here only after its release. */
const INTRODUCED_IN = {
  redis: "0.0.0-scoped",
  redlock: "0.0.0-scoped",
  postgres: "0.0.0-scoped",
  etcd: "0.0.0-scoped",
  quorum: "0.0.0-scoped",
  file: "0.0.0",
  "redis-cluster": "0.0.0",
  "redis-sentinel": "0.0.0",
  "postgres-table": "0.1.0",
  mariadb: "0.1.0",
  mysql: "0.1.0",
  mongodb: "0.1.0",
  zookeeper: "0.1.0",
  dynamodb: "0.2.0",
  kubernetes: "0.2.0",
} as const satisfies Record<string, Release>;

export type Backend = keyof typeof INTRODUCED_IN;

/** The released backends that the current test command covers. */
export const BACKENDS: readonly Backend[] = (Object.keys(INTRODUCED_IN) as Backend[]).filter(
  (name) => name === "quorum" || testFixtures.some(({ id }) => id === name),
);

export function supports(version: Version, backend: Backend): boolean {
  if (version === "current") return true;
  const release = version === "core-upgraded" ? "0.0.0-scoped" : version;
  return RELEASES.indexOf(release) >= RELEASES.indexOf(INTRODUCED_IN[backend]);
}
