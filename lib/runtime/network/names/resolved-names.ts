import type { LookupAddress } from 'node:dns';

import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';

/** By address family and name. */
const answers = new LRUCache<string, { readonly name: string; readonly addresses: readonly string[] }>(
  atMost(50_000),
);
let byName: Map<string, readonly string[]> | null = null;

/** Remembers a successful lookup. */
export const noteResolved = (name: string, family: number, found: readonly LookupAddress[]): void => {
  const key = `${family} ${name}`;
  const addresses = found.map(({ address }) => address).sort();
  if (answers.get(key)?.addresses.join() === addresses.join()) return;
  answers.set(key, { name, addresses });
  byName = null;
};

/** What the names that this thread has connected to resolved to last. It is the same map until an answer changes. */
export const resolvedNames = (): ReadonlyMap<string, readonly string[]> => {
  if (byName !== null) return byName;
  byName = new Map();
  for (const { name, addresses } of answers.values())
    byName.set(name, [...new Set([...(byName.get(name) ?? []), ...addresses])]);
  return byName;
};
