const { createLocks, memory } = require("holdfast");

const reentrant = true;

/** Each runs `use` with an object that holds the lock "secret". */
const HOLDERS = {
  lease: async (locks, use) => use(await locks.acquire("secret"), locks),
  "nested lease": (locks, use) => {
    const nested = () => locks.using("secret", (lease) => use(lease, locks), { reentrant });
    return locks.using("secret", nested, { reentrant });
  },
  set: async (locks, use) => use(await locks.acquireAll(["secret"]), locks),
};

async function resultOf(use) {
  const locks = createLocks({ provider: memory() });
  try {
    const result = await use(locks);
    // A matcher of Jest returns nothing, and a matcher of Vitest returns its assertion.
    return result === undefined || result.assert !== undefined ? "works" : result;
  } catch (error) {
    return `throws ${typeof error.code === "string" ? error.code : error.name}`;
  } finally {
    await locks.close();
  }
}

/**
 * Runs every use on new locks, and returns the results by title. `ofHolders` receive each kind of lease and a set,
 * `ofLeases` each kind of lease, and `ofLocks` the locks.
 */
exports.observe = async ({ ofHolders = {}, ofLeases = {}, ofLocks = {} }) => {
  const results = {};
  for (const [kind, hold] of Object.entries(HOLDERS)) {
    for (const [title, use] of Object.entries({ ...ofHolders, ...(kind !== "set" && ofLeases) })) {
      results[`${kind}: ${title}`] = await resultOf((locks) => hold(locks, use));
    }
  }
  for (const [title, use] of Object.entries(ofLocks)) results[title] = await resultOf(use);
  return results;
};
