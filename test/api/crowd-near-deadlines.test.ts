import { testNearDeadlines } from "./near-deadlines/suite.ts";
import { selectedBackends } from "./subject.ts";

// On etcd, locks share server leases, so the renewal of one lock cleans up after others.
testNearDeadlines(selectedBackends.filter(({ id }) => id === "etcd"));
