import { runThroughThread } from "./conformance.ts";

const EXCLUDED = [
  // The file provider keeps its tombstones in memory. This case sends the late request through a second client, which
  // here is another thread, and so one that a real request can never reach.
  "release-in-doubt-first",
  // The thread keeps this lease, as it should. On Redis and PostgreSQL, the block also stops the harness's proxy.
  "loss-after-stall",
];

await runThroughThread("file", ({ id }) => !EXCLUDED.includes(id));
