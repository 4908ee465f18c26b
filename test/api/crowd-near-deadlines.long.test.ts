import { testNearDeadlines } from "./near-deadlines/suite.ts";
import { selectedBackends } from "./subject.ts";

// Processes cannot share the memory backend, and etcd runs in the file that is not long.
testNearDeadlines(selectedBackends.filter(({ id }) => id !== "memory" && id !== "etcd"));
