export { testBehavior } from "./behavior.ts";
export { expectExclusion, findingsOf, locksOn } from "./clients.ts";
export { testConformance } from "./conformance.ts";
export { testFailover } from "./failover.ts";
export { tableHarness } from "./harness.ts";
export { whileBlocked } from "./outages.ts";
export { testPool } from "./pool.ts";
export type { TableSubject } from "./subject.ts";
