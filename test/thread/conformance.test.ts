import { part } from "../../packages/conformance/dist/index.js";
import { runThroughThread } from "./conformance.ts";

/** A sample of the suite. The long tests run all of it on Redis, PostgreSQL and files. */
await runThroughThread("redis", part(1, 16));
