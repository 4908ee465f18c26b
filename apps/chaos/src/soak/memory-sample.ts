/** The memory usage of the process between batches of cycles, after garbage collection. */
export interface MemorySample {
  readonly cycles: number;
  /** The V8 heap: objects and code. */
  readonly heapBytes: number;
  /** Memory outside the heap that belongs to heap objects, mainly buffers. */
  readonly externalBytes: number;
  /** The resident set size. It is reported but not checked, because it depends on the OS and the allocator. */
  readonly residentBytes: number;
}
