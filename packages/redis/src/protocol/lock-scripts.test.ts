import { expect, test } from "vitest";
import { lockScripts } from "./lock-scripts.ts";
import { ACQUIRE } from "./scripts.ts";

test("every script that writes a per-name counter sets its TTL", () => {
  expect(lockScripts(undefined).acquire).toBe(ACQUIRE);
  for (const [script, { text }] of Object.entries(lockScripts(60_000))) {
    const writes = text.match(/call\('SET', fence.*/g) ?? [];
    expect(writes.length, script).toBeGreaterThan(0);
    for (const write of writes) expect(write).toMatch(/^call\('SET', fence, token, 'PX.* 60000\)/);
  }
});
