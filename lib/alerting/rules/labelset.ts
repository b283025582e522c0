import type { Labels } from '#lib/model/series/labels.ts';

/** Sets labels on top of others. An empty value removes the label, as in Prometheus's label builder. */
export const overlay = (labels: Labels, over: Labels): Labels => {
  const merged = { ...labels, ...over };
  if (!Object.values(over).includes('')) return merged;
  return Object.fromEntries(Object.entries(merged).filter(([name]) => over[name] !== ''));
};

export const withoutName = (labels: Labels): Labels => overlay(labels, { __name__: '' });
