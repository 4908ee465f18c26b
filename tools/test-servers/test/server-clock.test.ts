import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import {
  clockShim,
  ServerClock,
  skipNote,
  startPostgres,
  startRedis,
  until,
} from "../src/index.ts";

const HOUR_MS = 3_600_000;
/** The allowed difference between two readings of one clock on a busy machine. */
const TOLERANCE_MS = 2_000;

const shim = clockShim();
if (!shim.available) process.stderr.write(`${shim.explanation}\n`);
const note = skipNote(shim.available, "Linux and a C compiler");
const offsetOf = (wallMs: number): number => wallMs - Date.now();

describe.runIf(shim.available)(`a server clock${note}`, () => {
  test("changes a process's wall clock but not its monotonic clock", () => {
    using clock = new ServerClock();
    clock.jump(-HOUR_MS);
    const script = "console.log(JSON.stringify([Date.now(), Number(process.hrtime.bigint())]))";
    const { stdout } = spawnSync(process.execPath, ["-e", script], {
      encoding: "utf8",
      env: { ...process.env, ...clock.environment },
    });
    const [wallMs = 0, monotonicNs = 0] = JSON.parse(stdout) as readonly number[];
    expect(Math.abs(offsetOf(wallMs) + HOUR_MS)).toBeLessThan(TOLERANCE_MS);
    const sinceNs = Number(process.hrtime.bigint()) - monotonicNs;
    expect(Math.abs(sinceNs / 1e6)).toBeLessThan(TOLERANCE_MS);
  });

  test("a rate change applies from the current time, and the offset then remains", async () => {
    using clock = new ServerClock();
    clock.jump(HOUR_MS);
    clock.run(500_000);
    const offsetMs = clock.offsetMs;
    await until("it gained 20 ms", () => clock.offsetMs > offsetMs + 20);
    clock.run(0);
    const stayedMs = clock.offsetMs;
    expect(stayedMs).toBeGreaterThan(HOUR_MS + 20);
    clock.reset();
    expect(clock.offsetMs).toBe(0);
  });

  test("a program that cannot read the adjusted clock does not fall back to the real clock", () => {
    using clock = new ServerClock();
    const { signal } = spawnSync("date", [], {
      env: { ...process.env, ...clock.environment, HOLDFAST_CLOCK_FILE: "/nowhere" },
    });
    expect(signal).toBe("SIGABRT");
  });
});

describe.runIf(shim.available)(`a Redis server with a server clock${note}`, () => {
  test("TIME and key TTLs reflect forward and backward jumps", async () => {
    using clock = new ServerClock();
    await using server = await startRedis({ clock });
    const wallMs = async (): Promise<number> => {
      const [seconds, micros] = (await server.command("TIME")) as readonly string[];
      return Number(seconds) * 1_000 + Number(micros) / 1_000;
    };
    expect(Math.abs(offsetOf(await wallMs()))).toBeLessThan(TOLERANCE_MS);

    await server.command("SET", "kept", "value", "PX", HOUR_MS);
    clock.jump(-HOUR_MS);
    expect(Math.abs(offsetOf(await wallMs()) + HOUR_MS)).toBeLessThan(TOLERANCE_MS);
    expect(Number(await server.command("PTTL", "kept"))).toBeGreaterThan(1.5 * HOUR_MS);

    clock.jump(2 * HOUR_MS + TOLERANCE_MS);
    expect(await server.command("EXISTS", "kept")).toBe(0);
  });

  test("a faster clock expires a key sooner", async () => {
    using clock = new ServerClock();
    await using server = await startRedis({ clock });
    const beganAtMs = performance.now();
    await server.command("SET", "kept", "value", "PX", HOUR_MS);
    clock.run(900_000);
    await until("the clock gained 50 ms", () => clock.offsetMs > 50);
    const lostMs = HOUR_MS - Number(await server.command("PTTL", "kept"));
    expect(lostMs).toBeGreaterThan(50);
    expect(lostMs).toBeLessThan(2 * (performance.now() - beganAtMs) + 50);
  });
});

describe.runIf(shim.available)(`a Postgres server with a server clock${note}`, () => {
  test("clock_timestamp() reflects a jump", async () => {
    using clock = new ServerClock();
    await using server = await startPostgres({ clock });
    clock.jump(HOUR_MS);
    const [row] = await server.query("SELECT extract(epoch FROM clock_timestamp())::text AS now");
    expect(Math.abs(offsetOf(Number(row?.["now"]) * 1_000) - HOUR_MS)).toBeLessThan(TOLERANCE_MS);
  });
});
