import { ACQUIRE, evalInFull, evalsha, RELEASE } from "@holdfast/redis/scripts";
import { describe, expect, test } from "vitest";
import { SimulatedRedis } from "./simulated-redis.ts";

const SECOND_US = 1_000_000;

function serverAt(startUs: number): { server: SimulatedRedis; pass(us: number): void } {
  let nowUs = startUs;
  const server = new SimulatedRedis({ nowUs: () => nowUs, runId: "first" });
  return {
    server,
    pass: (us) => {
      nowUs += us;
    },
  };
}

describe("data loss in a crash", () => {
  test.each([
    ["nothing", ["late", "new", "old"], "later"],
    ["last-second", ["gone", "old"], "early"],
    ["everything", [], null],
  ] as const)("%s", (loss, keys, value) => {
    const { server, pass } = serverAt(0);
    server.execute(["SET", "old", "early"]);
    server.execute(["SET", "gone", "there"]);
    pass(SECOND_US + 1);
    server.execute(["SET", "old", "later"]);
    server.execute(["SET", "new", "later", "PX", "5000"]);
    server.execute(["DEL", "gone"]);
    pass(SECOND_US);
    server.execute(["SET", "late", "later"]);
    server.crash(loss);
    expect([...server.keys()].sort()).toEqual(keys);
    server.start("second");
    expect(server.execute(["GET", "old"])).toBe(value);
  });

  test("a second crash loses only later writes", () => {
    const { server, pass } = serverAt(0);
    server.execute(["SET", "first", ""]);
    server.crash("nothing");
    server.start("second");
    server.execute(["SET", "second", ""]);
    server.crash("last-second");
    expect(server.keys()).toEqual(["first"]);
    pass(SECOND_US);
  });

  test("a TTL survives a restart and keeps running while the server is down", () => {
    const { server, pass } = serverAt(0);
    server.execute(["SET", "key", "", "PX", "1000"]);
    server.crash("nothing");
    pass(600_000);
    server.start("second");
    expect(server.execute(["PTTL", "key"])).toBe(400);
    pass(401_000);
    expect(server.execute(["PTTL", "key"])).toBe(-2);
  });

  test("the script cache, run_id and uptime are reset", () => {
    const { server, pass } = serverAt(7_900_000);
    const operands = ["4", "lock", "fence", "q", "w", "h:"];
    expect(server.execute(evalsha(RELEASE, ...operands))).toMatchObject({
      message: expect.stringMatching(/^NOSCRIPT/),
    });
    expect(server.execute(evalInFull(RELEASE, ...operands))).toBe("0");
    expect(server.execute(evalsha(RELEASE, ...operands))).toBe("0");
    pass(3_200_000);
    // Redis truncates both times to seconds, so 7.9 s to 11.1 s is an uptime of 4.
    expect(server.execute(["INFO", "server"])).toMatch(/run_id:first\r\nuptime_in_seconds:4\r\n/);
    server.crash("nothing");
    expect(() => server.execute(["PING"])).toThrow("crashed");
    server.start("second");
    expect(server.execute(evalsha(RELEASE, ...operands))).toBeInstanceOf(Error);
    expect(server.execute(["INFO", "server"])).toMatch(/run_id:second\r\nuptime_in_seconds:0\r\n/);
  });
});

describe("a clock jump", () => {
  const acquire = (holder: string) => {
    const keys = ["5", "lock", "fence", `t:${holder}`, "q", "w"];
    return evalInFull(ACQUIRE, ...keys, `${holder}:`, "1000", ":0:");
  };

  test("back: tokens continue from the counter, and locks last longer", () => {
    const { server, pass } = serverAt(1_000 * SECOND_US);
    expect(server.execute(acquire("a"))).toBe("+1000000000");
    pass(-100 * SECOND_US);
    expect(server.execute(acquire("b"))).toBe("-101000");
    pass(102 * SECOND_US);
    expect(server.execute(acquire("b"))).toBe("+1002000000");
  });

  test("forward: locks expire early, and tokens jump", () => {
    const { server, pass } = serverAt(1_000 * SECOND_US);
    server.execute(acquire("a"));
    pass(3_600 * SECOND_US);
    expect(server.execute(acquire("b"))).toBe("+4600000000");
    pass(-3_600 * SECOND_US);
    expect(server.execute(["DEL", "lock"])).toBe(1);
    expect(server.execute(acquire("c"))).toBe("+4600000001");
  });
});

test("an unsupported command throws instead of returning a reply", () => {
  const { server } = serverAt(0);
  expect(() => server.execute(["LPUSH", "key", "value"])).toThrow("not simulated");
  const script = "return redis.pcall('LPUSH', 'key', 'value')";
  expect(() => server.execute(["eval", script, "0"])).toThrow("LPUSH is not simulated");
});

test("a script cannot leave a global variable for the next script", () => {
  const { server } = serverAt(0);
  expect(server.execute(["eval", "leaked = 1", "0"])).toBeInstanceOf(Error);
  expect(server.execute(["eval", "return leaked", "0"])).toBeInstanceOf(Error);
  expect(server.execute(["eval", "return {1.9, 'a', false}", "0"])).toEqual([1, "a", null]);
});
