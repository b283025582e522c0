import type { Labels } from '#lib/model/series/labels.ts';
import { labelOf } from '#lib/model/series/labels.ts';

import { keyOf, omitLabels, pickLabels, withoutName } from './label-set.ts';

/** By which labels series belong together: only the named ones, or all others except the metric name. */
export interface GroupedBy {
  readonly names: readonly string[];
  readonly isWithout: boolean;
}

/** The labels that all series of a group share. */
export const sharedLabels = ({ names, isWithout }: GroupedBy, labels: Labels): Labels =>
  isWithout ? omitLabels(withoutName(labels), names) : pickLabels(labels, names);

/**
 * Returns a key that is equal exactly when two series belong together. Most series join a known group, so this doesn't
 * create the group's labels.
 */
export const groupKey = ({ names, isWithout }: GroupedBy): ((labels: Labels) => string) => {
  if (isWithout) return (labels) => keyOf(sharedLabels({ names, isWithout }, labels));
  const [only = '', ...others] = names;
  if (others.length === 0) return (labels) => labelOf(labels, only);
  return (labels) => {
    let key = '';
    for (const name of names) {
      const value = labelOf(labels, name);
      key += `${value.length}:${value}`; // the length separates values that contain anything
    }
    return key;
  };
};
