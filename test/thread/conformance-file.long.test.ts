import { runThroughThread } from "./conformance.ts";

// The file provider keeps its tombstones in memory. That case sends the late request through a second client, which
// here is another thread, and so one that a real request can never reach.
await runThroughThread("file", ({ id }) => id !== "release-in-doubt-first");
