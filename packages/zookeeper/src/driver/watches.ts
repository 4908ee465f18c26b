export type WatchEvent = "deleted" | "changed" | "disconnected";
type Listener = (event: WatchEvent) => void;

/**
 * The watch listeners of one connection. The driver cannot remove a watcher, so it receives only `notify`, which it
 * stores once per node until that node changes.
 */
export class Watches {
  readonly #listeners = new Map<string, Set<Listener>>();

  readonly notify = ({ path, name }: { readonly path: string; readonly name: string }): void => {
    this.#emit(path, name === "NODE_DELETED" ? "deleted" : "changed");
  };

  /** Returns a function that removes the listener. */
  listen(path: string, listener: Listener): () => void {
    const listeners = this.#listeners.get(path) ?? new Set();
    this.#listeners.set(path, listeners.add(listener));
    return () => {
      if (listeners.delete(listener) && listeners.size === 0) this.#listeners.delete(path);
    };
  }

  disconnect(): void {
    for (const path of this.#listeners.keys()) this.#emit(path, "disconnected");
  }

  #emit(path: string, event: WatchEvent): void {
    for (const listener of this.#listeners.get(path) ?? []) listener(event);
  }
}
