import { testFixtures } from "../../tools/backends/dist/index.js";
import { RELEASES, type Release, type Version } from "./installations.ts";

/** The release that introduced each backend. A new backend is added here only after its release. */
const INTRODUCED_IN = {
  redis: "5415524",
  redlock: "5415524",
  postgres: "5415524",
  etcd: "5415524",
  quorum: "5415524",
  file: "93df301",
  "redis-cluster": "93df301",
  "redis-sentinel": "93df301",
  "postgres-table": "17b08522",
  mariadb: "17b08522",
  mysql: "17b08522",
  mongodb: "17b08522",
  zookeeper: "17b08522",
  dynamodb: "72e5be69",
  kubernetes: "72e5be69",
} as const satisfies Record<string, Release>;

export type Backend = keyof typeof INTRODUCED_IN;

/** The released backends that the current test command covers. */
export const BACKENDS: readonly Backend[] = (Object.keys(INTRODUCED_IN) as Backend[]).filter(
  (name) => name === "quorum" || testFixtures.some(({ id }) => id === name),
);

export function supports(version: Version, backend: Backend): boolean {
  if (version === "current") return true;
  const release = version === "core-upgraded" ? "5415524" : version;
  return RELEASES.indexOf(release) >= RELEASES.indexOf(INTRODUCED_IN[backend]);
}
