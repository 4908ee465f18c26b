/** Sized for two cores: each task keeps one core busy. */
const CONCURRENCY = 2;

/**
 * Maps the items with limited concurrency, starting them in order.
 *
 * @template Item, Result
 * @param {readonly Item[]} items
 * @param {(item: Item) => Promise<Result>} work
 * @returns {Promise<Result[]>} In the order of the items.
 */
export async function mapConcurrently(items, work) {
  /** @type {Result[]} */
  const results = [];
  const remaining = items.entries();
  const worker = async () => {
    for (const [index, item] of remaining) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
  return results;
}
