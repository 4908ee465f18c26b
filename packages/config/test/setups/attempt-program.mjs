// Takes one lock for each message, and replies with the error, if any. A setting that crashes the process ends it.
import { createLocks } from "@holdfast/core";
import { connectLocks } from "../../dist/index.js";

/** @param {import("./runtime.ts").Attempt} attempt */
async function open({ config, factory }) {
  if (factory === undefined) return await connectLocks(config, { env: {} });
  const adapter = await import(`@holdfast/${factory.replace("Table", "")}`);
  return createLocks({ provider: adapter[factory](config) });
}

process.on("message", async (/** @type {import("./runtime.ts").Attempt} */ attempt) => {
  let locks;
  try {
    locks = await open(attempt);
    await locks.using(`setups/${process.pid}`, () => undefined, { unavailableMs: 30_000 });
    await locks.close();
    process.send?.({});
  } catch (error) {
    await locks?.close();
    const { name, code = name, message } = Object(error);
    process.send?.({ error: `${code}: ${message}` });
  }
});
