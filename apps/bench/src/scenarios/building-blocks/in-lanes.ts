/** Runs `work` for each item in order, at most `laneCount` at a time. */
export async function inLanes<Item>(
  items: readonly Item[],
  laneCount: number,
  work: (item: Item) => Promise<void>,
): Promise<void> {
  const queue = items.values();
  const lanes = Array.from({ length: laneCount }, async () => {
    for (const item of queue) await work(item);
  });
  await Promise.all(lanes);
}
