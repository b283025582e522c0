import { LRUCache } from 'lru-cache';

import { MEMORY } from '#lib/runtime/shared-usage.ts';

const MAX_BYTES = Math.min(64 * 2 ** 20, Math.floor(MEMORY.workingBytes / 16));
/** Longer than the usual intervals of rules and dashboards. */
const KEPT_MS = 150_000;

/** Keeps what queries have decoded for those that follow, and takes no memory while there are none. */
export const createReadCache = <T extends object>(bytesOf: (entry: T) => number): LRUCache<number, T> =>
  new LRUCache({ maxSize: MAX_BYTES, sizeCalculation: bytesOf, ttl: KEPT_MS, ttlAutopurge: true });
