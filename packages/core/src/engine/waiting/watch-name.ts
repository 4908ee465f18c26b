import type { LockProvider } from "../../provider/provider.ts";

/**
 * Calls `onHint` whenever the provider reports that the lock may be free. Completing the subscription also calls it,
 * because a notification may have been missed until then. Returns the function that ends the subscription, or undefined
 * if the provider sends no notifications.
 */
export function watchName(
  provider: LockProvider,
  name: string,
  onHint: () => void,
): (() => void) | undefined {
  if (provider.watch === undefined) return undefined;
  let isOver = false;
  let watch: AsyncDisposable | undefined;
  const subscribe = async (): Promise<void> => {
    watch = await provider.watch?.(name, onHint);
    if (!isOver) onHint();
    else if (watch !== undefined) await endWatch(watch);
  };
  subscribe().catch(() => undefined);
  return () => {
    isOver = true;
    if (watch !== undefined) void endWatch(watch);
  };
}

async function endWatch(watch: AsyncDisposable): Promise<void> {
  try {
    await watch[Symbol.asyncDispose]();
  } catch {
    // The watch ends when the provider closes its connection.
  }
}
