import { startPostgres, until } from "@holdfast/test-servers";
import { expect } from "vitest";
import { loseUnflushed } from "./lose-unflushed.ts";
import { type AnyPostgres, providerOf, request, take } from "./requests.ts";

interface Crashes {
  readonly count: number;
  /** Whether the WAL is flushed for every token. */
  readonly flushEachToken: boolean;
  /** Whether to simulate a power failure, which discards unflushed WAL. */
  readonly losesPower: boolean;
  /** The bytes of WAL that other clients write before the tokens are issued. The crash loses them. */
  readonly othersBytes: number;
}

const OTHERS = "SELECT pg_logical_emit_message(false, 'other', repeat('x', $1))";

/** Crashes a server repeatedly, then promotes its standby. Asserts that tokens keep increasing. */
export async function crashRepeatedly({
  count,
  flushEachToken,
  losesPower,
  othersBytes,
}: Crashes): Promise<void> {
  // Delay background WAL flushes too.
  const settings = { fsync: "on", wal_writer_delay: "10000", wal_writer_flush_after: "100MB" };
  // A power loss edits the server's files, which a container does not expose.
  const isLocalOnly = losesPower;
  await using server = await startPostgres({ settings, isLocalOnly });
  await using provider = providerOf(server, { flushEachToken });
  let last = 0n;
  for (let round = 0; round < count; round += 1) {
    const token = await tokenOnceGranted(provider);
    expect(token).toBeGreaterThan(last);
    await server.query(OTHERS, [othersBytes]);
    last = await burst(provider, token);
    if (losesPower) await loseUnflushed(server);
    else await server.kill();
    await server.restart({ keepData: true });
  }
  // Check the last crash on the same timeline: a promotion would raise the token in any case.
  const recovered = await tokenOnceGranted(provider);
  expect(recovered).toBeGreaterThan(last);
  await using standby = await startPostgres({ standbyOf: server, isLocalOnly });
  await standby.promote();
  await using after = providerOf(standby);
  expect(await tokenOnceGranted(after)).toBeGreaterThan(recovered);
}

/** Issues enough tokens that the WAL written by recovery cannot hide their loss. */
async function burst(provider: AnyPostgres, before: bigint): Promise<bigint> {
  const names = Array.from({ length: 200 }, (_, index) => `burst-${index}`);
  const grants = await Promise.all(names.map((name) => take(provider, request(name))));
  return grants.reduce((most, { fencingToken = 0n }) => max(most, fencingToken), before);
}

function max(one: bigint, other: bigint): bigint {
  return one > other ? one : other;
}

/** Retries, because a crashed server refuses connections during recovery. */
async function tokenOnceGranted(provider: AnyPostgres): Promise<bigint> {
  let token: bigint | undefined;
  await until("it is granted", async () => {
    const answer = await provider.tryAcquire(request("a")).catch(() => undefined);
    token = answer?.granted ? answer.fencingToken : undefined;
    return token !== undefined;
  });
  return token ?? 0n;
}
