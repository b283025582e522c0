import { setImmediate, setTimeout } from 'node:timers/promises';

import { LRUCache } from 'lru-cache';

import type { Ms } from '#lib/model/time.ts';

/** This many readers of one thing at once are a crowd, whose requests are collected for a moment. */
const CROWD = 4;
const COLLECT_MS: Ms = 200;

/**
 * Returns a function that reads once for all who ask for the same key together. Unlike with a cache, each gets a read
 * that began after they asked, so they see every change that they know of. A lone reader doesn't wait.
 */
export const createBatchedReads = <T>(): ((key: string, read: () => Promise<T>) => Promise<T>) => {
  const keys = new Map<string, { readers: number; next: Promise<T> | null }>();
  const crowded = new LRUCache<string, true>({ max: 1000, ttl: 2 * COLLECT_MS });
  return async (key, read) => {
    const own = keys.get(key) ?? { readers: 0, next: null };
    keys.set(key, own);
    own.readers += 1;
    if (own.readers >= CROWD) crowded.set(key, true);
    own.next ??= (crowded.has(key) ? setTimeout(COLLECT_MS) : setImmediate()).then(() => {
      own.next = null;
      return read();
    });
    try {
      return await own.next;
    } finally {
      own.readers -= 1;
      if (own.readers === 0) keys.delete(key);
    }
  };
};
