import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';

const UNUSED_MS = 2 * 3_600_000;
/** A timer for each value would be set anew with every request, so unused ones are dropped as new ones come. */
const PURGE_EVERY = 256;

/** Values by server, which `memo` creates on first use. Servers that are gone leave nothing behind. */
export const recentValues = <Value extends object>(): LRUCache<string, Value, () => Value> => {
  const values = new LRUCache<string, Value, () => Value>({
    ...atMost(1_000_000),
    ttl: UNUSED_MS,
    ttlResolution: 0,
    updateAgeOnGet: true,
    memoMethod: (_key, _stale, { context: create }) => {
      if (values.size % PURGE_EVERY === 0) values.purgeStale();
      return create();
    },
  });
  return values;
};
