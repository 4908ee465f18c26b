import { LockError } from "../api/lock-error.ts";
import type { ListRequest, LockProvider, LockState } from "./provider.ts";

/** Collects a provider's whole listing, so that it can be merged with the listings of other providers. */
export async function statesByName(
  provider: Pick<LockProvider, "name" | "list">,
  request: ListRequest,
): Promise<ReadonlyMap<string, LockState>> {
  if (provider.list === undefined) {
    throw new LockError("UNSUPPORTED", `provider ${provider.name} does not support list()`);
  }
  const states = new Map<string, LockState>();
  for await (const state of provider.list(request)) states.set(state.name, state);
  return states;
}
