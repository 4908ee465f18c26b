import type { LockState } from "../../provider/provider.ts";

/** Adds a non-enumerable `toJSON` that writes the token as a decimal string. `JSON.stringify` rejects bigints. */
export function serializable<State extends LockState>(state: State): State {
  return Object.defineProperty(state, "toJSON", {
    value: toJSON,
    configurable: true,
    writable: true,
  });
}

function toJSON(this: LockState): object {
  return { ...this, fencingToken: this.fencingToken?.toString() };
}
