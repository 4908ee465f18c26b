import { describe, expect, test } from "vitest";
import { holdfast } from "./holdfast.ts";

const URL = "postgres://app:canary@127.0.0.1:1/app";

describe("a misplaced URL is reported without its password", () => {
  test.each([
    [[URL]],
    [[`--url=${URL}`, "doctor"]],
    [["doctor", URL]],
    [["doctor", `--ur=${URL}`]],
    [["doctor", "--url postgres://app:canary==@127.0.0.1:1/app"]],
    [["doctor", "postgres://127.0.0.1:1/app?password=canary"]],
    [["doctor", "Server=127.0.0.1;Pwd=canary"]],
    [["doctor", "host=127.0.0.1 password=canary"]],
    [["doctor", "--env", URL]],
    [["completion", URL]],
    [["break", URL]],
    [["break", `postgres://app:canary "it's" $&\tcanary@127.0.0.1:1/app`]],
    [["doctor", `postgres://app:canary "it's" $&\tcanary@127.0.0.1:1/app`]],
    [["run", "a", "--ttl", URL, "--", "true"]],
    [["run", "a", `--at-most=${URL}`, "--", "true"]],
    [["run", "a", "--signal", URL, "--", "true"]],
    [["run", "a", "--", `psql ${URL}`]],
    [["release", "--ticket", URL]],
  ])("in %j", async ([command = "", ...rest]) => {
    const { code, stderr } = await holdfast([command, "--debug", ...rest], { url: "memory:" });
    expect(code).not.toBe(0);
    expect(stderr).toMatch(/^holdfast: /);
    expect(stderr).not.toContain("canary");
  });

  test("and with a hint to use --url", async () => {
    expect(await holdfast(["doctor", URL])).toMatchObject({
      code: 64,
      stderr: expect.stringContaining(
        'doctor does not take "postgres://***@127.0.0.1:1/app"; put --url before a backend URL\n',
      ),
    });
  });
});
