// Runs in a project that has `holdfast` and its drivers. Prints the versions of the packages that the locks loaded.
import assert from "node:assert/strict";
import { createRequire, registerHooks } from "node:module";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { connectLocks } from "holdfast";
import { tryWithTransactionLock, withTransactionLock } from "holdfast/postgres";

const NAME = "report";
const WAIT_MS = 60_000;
const POLL_MS = 20;

const load = createRequire(import.meta.url);
const [kind, url = "", ...drivers] = process.argv.slice(2);

/** @type {string[]} */
const loadedFiles = [];
registerHooks({
  load(moduleUrl, context, next) {
    if (moduleUrl.startsWith("file:")) loadedFiles.push(fileURLToPath(moduleUrl));
    return next(moduleUrl, context);
  },
});

// Callers of one instance would exclude each other without the server.
const observer = await connectLocks(url);
await (kind === "transaction" ? contendInTransactions() : contendForLease());
assert.equal((await observer.inspect(NAME)).held, false, "held after the last release");
await observer.close();
process.stdout.write(JSON.stringify(loadedVersions()));

async function contendForLease() {
  const [first, second] = [await connectLocks(url), await connectLocks(url)];
  const held = await first.tryAcquire(NAME);
  assert.ok(held, "the first caller was refused a free lock");
  assert.equal(await second.tryAcquire(NAME), undefined, "the second caller got a held lock");
  assert.equal((await observer.inspect(NAME)).held, true, "free while the first caller holds it");

  const waiting = second.acquire(NAME, { waitMs: WAIT_MS });
  await untilQueued(waiting);
  await held.release();
  const next = await waiting;
  assert.equal((await observer.inspect(NAME)).held, true, "free while the waiter holds it");
  await next.release();
  await Promise.all([first.close(), second.close()]);
}

async function contendInTransactions() {
  const [first, second] = [await begin(), await begin()];
  const work = () => "done";
  const attempt = await tryWithTransactionLock(first, NAME, work);
  assert.equal(attempt.ran, true, "the first caller was refused a free lock");
  const rival = await tryWithTransactionLock(second, NAME, work);
  assert.equal(rival.ran, false, "the second caller got a held lock");
  assert.equal((await observer.inspect(NAME)).held, true, "free while the first caller holds it");

  const waiting = withTransactionLock(second, NAME, work, { waitMs: WAIT_MS });
  await untilQueued(waiting);
  await first.query("COMMIT");
  assert.equal(await waiting, "done");
  assert.equal((await observer.inspect(NAME)).held, true, "free while the waiter holds it");
  await second.query("COMMIT");
  await Promise.all([first.end(), second.end()]);
}

async function begin() {
  const { Client } = load("pg");
  const client = new Client({ connectionString: url });
  await client.connect();
  await client.query("BEGIN");
  return client;
}

/**
 * Resolves when the server has queued the request, and rejects if the request settles first.
 *
 * @param {Promise<unknown>} request
 */
async function untilQueued(request) {
  const settled = request.then(() => assert.fail("the waiter got the lock before its release"));
  do await Promise.race([settled, setTimeout(POLL_MS)]);
  while (!(await Promise.race([settled, observer.inspect(NAME)])).waiters);
}

/** Reads the manifest of every copy of a driver from which a file was loaded. */
function loadedVersions() {
  const loaded = drivers.flatMap((driver) => {
    const part = path.join(path.sep, "node_modules", driver, path.sep);
    return loadedFiles
      .filter((file) => file.includes(part))
      .map((file) => `${file.slice(0, file.lastIndexOf(part))}${part}package.json`)
      .map((manifest) => `${driver}@${load(manifest).version}`);
  });
  return [...new Set(loaded)];
}
