import { once } from "node:events";
import { expect, test } from "vitest";
import { OpeningSockets } from "./opening-sockets.ts";

const ADDRESS = { host: "127.0.0.1", port: 2_379 };

/** Returns the options that `net.connect` would receive from a channel on this pool. */
function connectOptionsOf(sockets: OpeningSockets | undefined, subchannelPool: typeof pool) {
  const internalChannel = { subchannelPool };
  sockets?.watch({ internalChannel });
  const address = internalChannel.subchannelPool.getOrCreateSubchannel("target", ADDRESS);
  return () => ({ ...address }) as typeof ADDRESS & { signal: AbortSignal };
}

const pool = { getOrCreateSubchannel: (_target: string, address: object) => address };

test("each socket has its own signal, which also aborts if the socket opens too late", async () => {
  const sockets = new OpeningSockets();
  const connect = connectOptionsOf(sockets, pool);
  const [first, second] = [connect(), connect()];
  expect(first).toMatchObject({ ...ADDRESS, signal: { aborted: false } });
  expect(second.signal).not.toBe(first.signal);
  sockets.abort();
  await Promise.all([first, second, connect()].map(({ signal }) => once(signal, "abort")));
});

test("other channels on the same pool get no signal", () => {
  connectOptionsOf(new OpeningSockets(), pool)();
  expect(connectOptionsOf(undefined, pool)()).toEqual(ADDRESS);
});

test.for([{}, { internalChannel: {} }, { internalChannel: { subchannelPool: {} } }])(
  "a channel without the private member is left unchanged: %j",
  (channel) => {
    const before = structuredClone(channel);
    new OpeningSockets().watch(channel);
    // A proxy cannot be cloned.
    expect(structuredClone(channel)).toEqual(before);
  },
);
