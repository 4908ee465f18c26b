/** Returns a function that runs tasks in the order of its calls, while their weights fit into `capacity`. */
export function takingTurns(
  capacity: number,
): <Value>(task: () => Promise<Value>, weight?: number) => Promise<Value> {
  const waiting: { readonly weight: number; start(): void }[] = [];
  let free = capacity;
  const admit = (): void => {
    for (let next = waiting[0]; next !== undefined && next.weight <= free; next = waiting[0]) {
      waiting.shift();
      free -= next.weight;
      next.start();
    }
  };
  return async (task, weight = 1) => {
    await new Promise<void>((start) => {
      waiting.push({ weight, start });
      admit();
    });
    try {
      return await task();
    } finally {
      free += weight;
      admit();
    }
  };
}
