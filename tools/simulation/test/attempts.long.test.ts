import { describeAttempts } from "./waits/attempt-tests.ts";

describeAttempts({ serverCount: 3, ttlMs: 30_000 });
describeAttempts({ serverCount: 3, ttlMs: 30_000, rank: 2 });
describeAttempts({ serverCount: 5, ttlMs: 10_000 });
describeAttempts({ serverCount: 5, ttlMs: 30_000 });
