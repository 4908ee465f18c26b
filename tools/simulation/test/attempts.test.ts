import { describeAttempts } from "./waits/attempt-tests.ts";

describeAttempts({ serverCount: 3, ttlMs: 10_000 });
