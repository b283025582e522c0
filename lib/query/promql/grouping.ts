import type { Labels } from '#lib/model/series/labels.ts';
import { labelOf } from '#lib/model/series/labels.ts';

import { keyOf, omitLabels, pickLabels, withoutName } from './label-set.ts';

/** By which labels series belong together: only the named ones, or all others except the metric name. */
export interface GroupedBy {
  readonly names: readonly string[];
  readonly isWithout: boolean;
}

/** The labels that all series of a group share. */
export const sharedLabels = ({ names, isWithout }: GroupedBy, labels: Labels): Labels => {
  if (!isWithout) return pickLabels(labels, names);
  // Most operators ignore no label. Their set, and so its key, is then known from earlier queries.
  return names.length === 0 ? withoutName(labels) : omitLabels(withoutName(labels), names);
};

/** The key of some first labels, and those with one more, by its value. */
interface Prefix {
  readonly key: string;
  longer: Map<string, Prefix> | null;
}
const MAX_PREFIXES = 10_000;

/** Looking up the values, whose hashes V8 knows, is several times as fast as joining them and hashing that. */
const rememberedKeys = (names: readonly string[]): ((labels: Labels) => string) => {
  const root: Prefix = { key: '', longer: null };
  let count = 0;
  const extended = (prefix: Prefix, value: string): Prefix => {
    // The length separates values that contain anything.
    const next = { key: `${prefix.key}${value.length}:${value}`, longer: null };
    if ((count += 1) <= MAX_PREFIXES) (prefix.longer ??= new Map()).set(value, next);
    return next;
  };
  return (labels) => {
    let prefix = root;
    for (const name of names) {
      const value = labelOf(labels, name);
      prefix = prefix.longer?.get(value) ?? extended(prefix, value);
    }
    return prefix.key;
  };
};

/**
 * Returns a key that is equal exactly when two series belong together. Most series join a known group, so this doesn't
 * create the group's labels.
 */
export const groupKey = ({ names, isWithout }: GroupedBy): ((labels: Labels) => string) => {
  if (isWithout) return (labels) => keyOf(sharedLabels({ names, isWithout }, labels));
  const [only = '', ...others] = names;
  if (others.length === 0) return (labels) => labelOf(labels, only);
  return rememberedKeys(names);
};
