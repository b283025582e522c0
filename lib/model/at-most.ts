/** Limits an `LRUCache` to so many entries. Its option `max` would allocate room for all of them in advance. */
export const atMost = (entries: number): { maxSize: number; sizeCalculation: () => number } => ({
  maxSize: entries,
  sizeCalculation: () => 1,
});
