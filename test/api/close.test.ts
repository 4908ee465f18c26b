import { spawn } from "node:child_process";
import { once } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import type { CloseOptions, LockManager } from "../../packages/core/dist/index.js";
import { hasServer } from "./crowd/crowd.ts";
import { type Calls, leaseCalls, managerCalls } from "./public-calls.ts";
import { backends, memoryFixture, PATIENCE_MS, selectedBackends, usePackage } from "./subject.ts";

const fixtures = process.env["HOLDFAST_EVERY_BACKEND"] === "1" ? selectedBackends : backends;

/** Takes a lock, and then blocks its event loop until its standard input closes. */
const BLOCKED_HOLDER = `
import { readFileSync, writeSync } from "node:fs";
import { connectLocks } from "holdfast";
const [url, name] = process.argv.slice(1);
const locks = await connectLocks(url);
await locks.using(name, () => {
  writeSync(1, "held");
  readFileSync(0);
  process.exit();
});
`;

/** The default gives most requests the time to end. Without a timeout, the provider is disposed of while they are pending. */
const CLOSE_OPTIONS: readonly CloseOptions[] = [{}, { timeoutMs: 0 }];

const useBackend = usePackage();

describe.each(fixtures)("on $id, every call settles if close() interrupts it", (fixture) => {
  const subject = useBackend(fixture);

  /** Starts the calls, closes the client once `beforeClose` has resolved, and waits until no call is pending. */
  async function interrupt(
    { locks, calls, options }: { locks: LockManager; calls: Calls; options: CloseOptions },
    beforeClose?: () => Promise<unknown>,
  ): Promise<void> {
    const pending = new Set(Object.keys(calls));
    const foreignErrors: Record<string, unknown> = {};
    for (const [method, call] of Object.entries(calls)) {
      void call()
        .catch((error: unknown) => {
          if (!subject.api.LockError.is(error)) foreignErrors[method] = error;
        })
        .finally(() => pending.delete(method));
    }
    if (beforeClose !== undefined) await beforeClose();
    await locks.close(options);
    const message = `pending after close(${JSON.stringify(options)})`;
    await expect.poll(() => [...pending], { message, timeout: PATIENCE_MS }).toEqual([]);
    expect(foreignErrors, "errors that are not a LockError").toEqual({});
  }

  /** Opens a client for each way to close it. Without `name`, each call has a free name. */
  function openClients(name?: string) {
    return Promise.all(
      CLOSE_OPTIONS.map(async (options) => {
        const locks = await subject.open("connectLocks");
        const calls = { ...managerCalls(locks, name), ...(await leaseCalls(locks)) };
        return { locks, calls, options };
      }),
    );
  }

  test.each(CLOSE_OPTIONS)("while the client connects, with %j", async (options) => {
    const locks = subject.api.createLocks({ provider: await subject.openProvider(subject.url) });
    await interrupt({ locks, calls: managerCalls(locks), options }, nextTurn);
  });

  test("before its request is sent", async () => {
    for (const client of await openClients()) await interrupt(client);
  });

  test("while its request is in flight", async () => {
    for (const client of await openClients()) await interrupt(client, nextTurn);
  });

  if (fixture === memoryFixture) return;

  test("while the holder's process is blocked", async ({ onTestFinished }) => {
    const name = crypto.randomUUID();
    const clients = await openClients(name);
    const holder = spawn(
      process.execPath,
      ["--input-type=module", "--eval", BLOCKED_HOLDER, subject.url, name],
      { cwd: subject.project, stdio: ["pipe", "pipe", "inherit"] },
    );
    const exited = once(holder, "close");
    onTestFinished(async () => {
      holder.kill("SIGKILL");
      await exited;
    });
    expect(String(await Promise.race([once(holder.stdout, "data"), exited]))).toBe("held");
    await Promise.all(
      // After the round trips of a later lock, the calls wait for the holder rather than the server.
      clients.map((client) =>
        interrupt(client, () => client.locks.using(crypto.randomUUID(), () => {})),
      ),
    );
  });

  if (!hasServer(fixture)) return;

  test("while the servers are frozen", async () => {
    const clients = await openClients();
    const { servers } = subject.deployment;
    await Promise.all(servers.map((server) => server.pause()));
    try {
      await Promise.all(clients.map((client) => interrupt(client, nextTurn)));
    } finally {
      await Promise.all(servers.map((server) => server.resume()));
    }
  });
});
