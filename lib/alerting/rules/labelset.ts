import type { Labels } from '#lib/model/series/labels.ts';

/** Sets labels on top of others. An empty value removes the label, as in Prometheus's label builder. */
export const overlay = (labels: Labels, over: Labels): Labels => {
  const merged = new Map(Object.entries(labels));
  for (const [name, value] of Object.entries(over))
    if (value === '') merged.delete(name);
    else merged.set(name, value);
  return Object.fromEntries(merged);
};

export const withoutName = (labels: Labels): Labels => overlay(labels, { __name__: '' });
