import type { LookupAddress } from 'node:dns';

import { LRUCache } from 'lru-cache';
import pLimit from 'p-limit';

import { atMost } from '#lib/model/at-most.ts';
import type { Ms } from '#lib/model/time.ts';

import { within } from './outcomes.ts';

/** @param family 0 for both IP versions */
export type LookUp = (name: string, family: number) => Promise<LookupAddress[]>;

const PATIENCE_MS: Ms = 250;
const MAX_NAMES = 50_000;

/**
 * Guards the system's resolver. Node.js runs two of its lookups at a time and can't cancel them. So names that have
 * failed take turns, and a name whose lookup is delayed keeps its last result meanwhile.
 */
export const createSystemLookup = (lookUp: LookUp) => {
  const last = new LRUCache<string, LookupAddress[]>(atMost(MAX_NAMES));
  const running = new Map<string, Promise<LookupAddress[]>>();
  const inTurn = pLimit(1);
  return {
    knows: (name: string, family: number): boolean => (last.get(`${family} ${name}`)?.length ?? 0) > 0,
    /** Empty if the lookup fails. */
    find: (name: string, family: number): Promise<LookupAddress[]> => {
      const key = `${family} ${name}`;
      const joined = running.get(key);
      if (joined !== undefined) return joined;
      const before = last.get(key);
      const lookup = (before?.length === 0 ? inTurn(lookUp, name, family) : lookUp(name, family))
        .catch((): LookupAddress[] => [])
        .then((found) => {
          last.set(key, found);
          running.delete(key);
          return found;
        });
      const result =
        before === undefined ? lookup : within(PATIENCE_MS, lookup).then((found) => found ?? before);
      running.set(key, result);
      return result;
    },
  };
};
