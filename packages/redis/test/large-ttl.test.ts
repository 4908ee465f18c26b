import { startRedis } from "@holdfast/test-servers";
import { expect, test, vi } from "vitest";
import { type NodeRedisClient, redis } from "../src/index.ts";
import { nodeRedis6 } from "./drivers.ts";
import { request, take } from "./requests.ts";

const TTL_MS = 100_000_000;

/** Makes a script run as on Redis 7.2.0 to 7.2.4, which passes the Lua number 100000000 to a command as "1e+8". */
const AS_REDIS_7_2 = `
local function inexact(call)
  return function(...)
    local args = {...}
    for i, arg in ipairs(args) do
      if type(arg) == 'number' and arg > 0 and arg % 1e8 == 0 then args[i] = arg / 1e8 .. 'e+8' end
    end
    return call(unpack(args))
  end
end
local redis = {call = inexact(redis.call), pcall = inexact(redis.pcall)}
`;

test("a TTL that early versions of Redis 7.2 format with an exponent can be renewed and granted again", async () => {
  await using server = await startRedis();
  await using own = await nodeRedis6.open(server);
  const client = own.client as NodeRedisClient;
  const send = client.sendCommand.bind(client);
  // The server never caches the original scripts, so each EVALSHA is followed by an EVAL.
  vi.spyOn(client, "sendCommand").mockImplementation(([verb = "", ...operands]) =>
    send(
      verb === "eval"
        ? [verb, AS_REDIS_7_2 + operands[0], ...operands.slice(1)]
        : [verb, ...operands],
    ),
  );
  await using provider = redis({ client, ttlMsMax: TTL_MS });
  const claim = request("large", { ttlMs: TTL_MS });
  const { fencingToken = 0n } = await take(provider, claim);
  for (const renewal of [claim, { ...claim, raiseFenceTo: fencingToken + 1n }]) {
    expect(await provider.renew([renewal])).toMatchObject([{ status: "renewed" }]);
  }
  await take(provider, claim);
  const { signal } = new AbortController();
  expect(await provider.enqueue({ ...claim, signal })).toMatchObject({ granted: true });
});
