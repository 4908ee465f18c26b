import { runThroughThread } from "./conformance.ts";

await runThroughThread("redis");
