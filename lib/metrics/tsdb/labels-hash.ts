import { randomInt } from 'node:crypto';

import type { Labels } from '#lib/model/series/labels.ts';

/** Secret, so that no target can make up many label sets with the same hash. */
const SEED = randomInt(2 ** 30);
const FACTOR = 0x5bd1e995;

const mixed = (hash: number, unit: number): number => {
  const product = Math.imul(hash ^ unit, FACTOR);
  return product ^ (product >>> 15);
};

const withText = (before: number, text: string): number => {
  let hash = mixed(before, text.length);
  for (let i = 0; i < text.length; i += 1) hash = mixed(hash, text.charCodeAt(i));
  return hash;
};

/**
 * A number that is the same for equal label sets in this thread, and seldom for others. It has 30 bits, so that V8
 * needs no object for it.
 */
export const labelsHash = (labels: Labels): number => {
  let sum = 0; // the order of the labels doesn't matter
  for (const name in labels) sum = (sum + withText(withText(SEED, name), labels[name] ?? '')) | 0;
  return sum >>> 2;
};

/** Whether two label sets are equal. */
export const areSameLabels = (a: Labels, b: Labels): boolean => {
  let count = 0;
  for (const name in a) {
    if (a[name] !== b[name]) return false;
    count += 1;
  }
  return count === Object.keys(b).length;
};

/**
 * The key of a label set in a map by hash: its hash, or the next number that no other label set has taken. Nothing may
 * be deleted from the map.
 */
export const placeIn = <T>(
  byHash: ReadonlyMap<number, T>,
  { hash, labels }: { readonly hash: number; readonly labels: Labels },
  labelsOf: (entry: T) => Labels,
): number => {
  for (let place = hash; ; place += 1) {
    const entry = byHash.get(place);
    if (entry === undefined || areSameLabels(labelsOf(entry), labels)) return place;
  }
};
