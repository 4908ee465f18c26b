const DELETION_COUNT_MIN = 128;

/**
 * A map for short-lived entries. V8 links each discarded table of a `Map` to the next, so once one table has reached
 * the old generation, every later entry survives until a full collection. Copying the map now and then ends that chain.
 */
export class ChurnMap<Key, Value> {
  #map = new Map<Key, Value>();
  #deletionCount = 0;

  get size(): number {
    return this.#map.size;
  }

  get(key: Key): Value | undefined {
    return this.#map.get(key);
  }

  set(key: Key, value: Value): void {
    this.#map.set(key, value);
  }

  delete(key: Key): void {
    if (!this.#map.delete(key)) return;
    this.#deletionCount += 1;
    if (this.#deletionCount < DELETION_COUNT_MIN + 2 * this.#map.size) return;
    this.#map = new Map(this.#map);
    this.#deletionCount = 0;
  }

  /** In insertion order. Only entries that have been visited may be deleted during the iteration. */
  values(): IterableIterator<Value> {
    return this.#map.values();
  }

  [Symbol.iterator](): IterableIterator<[Key, Value]> {
    return this.#map.entries();
  }
}

/** A set for short-lived items; see {@link ChurnMap}. */
export class ChurnSet<Item extends object> implements Iterable<Item> {
  readonly #items = new ChurnMap<Item, Item>();

  get size(): number {
    return this.#items.size;
  }

  has(item: Item): boolean {
    return this.#items.get(item) !== undefined;
  }

  add(item: Item): void {
    this.#items.set(item, item);
  }

  delete(item: Item): void {
    this.#items.delete(item);
  }

  [Symbol.iterator](): IterableIterator<Item> {
    return this.#items.values();
  }
}
