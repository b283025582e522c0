import { hasFeature } from '#lib/model/series/features.ts';
import { addLabel, labelOf, labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { quoteText } from './go-quote.ts';

export const METRIC_NAME = '__name__';
/** The labels that describe what a metric measures. Most operations change that, so their results lose them. */
const DESCRIBING = [METRIC_NAME, '__type__', '__unit__'];

export const isDescribing = (name: string): boolean => DESCRIBING.includes(name);

/** Label sets are never changed, so values derived from them are cached: a query needs them at every step. */
const keys = new WeakMap<Labels, string>();
const nameless = new WeakMap<Labels, Labels>();

/** A key that is equal exactly when the label sets are equal. */
export const keyOf = (labels: Labels): string => {
  let key = keys.get(labels);
  if (key === undefined) {
    key = labelsKey(labels);
    keys.set(labels, key);
  }
  return key;
};

/** The labels without the metric name, type and unit. */
export const withoutName = (labels: Labels): Labels => {
  if (DESCRIBING.every((name) => labels[name] === undefined)) return labels;
  let rest = nameless.get(labels);
  if (rest === undefined) {
    rest = omitLabels(labels, DESCRIBING);
    nameless.set(labels, rest);
  }
  return rest;
};

/** What `withoutName` removes, as one text. */
export const nameOf = ({ __name__: name = '', __type__: type, __unit__: unit }: Labels): string =>
  type === undefined && unit === undefined ? name : JSON.stringify([name, type, unit]);

/** Label sets that keep their metric name until the end of the query, by the set that they were made from. */
const postponed = new WeakMap<Labels, Labels>();
const losesName = new WeakSet<Labels>();

/** Whether the metric name is removed at the end of the query. */
export const isNameDropped = (labels: Labels): boolean => losesName.has(labels);

/** Marks new labels, so that their metric name is removed at the end of the query. */
export const dropNameLater = (labels: Labels): Labels => {
  losesName.add(labels);
  return labels;
};

/**
 * The labels of a computed value. They lose the metric name at once, or with delayed name removal at the end of the
 * query, so that functions and aggregations still see it.
 */
export const computedLabels = (labels: Labels): Labels => {
  if (!hasFeature('promql-delayed-name-removal')) return withoutName(labels);
  if (losesName.has(labels)) return labels;
  let marked = postponed.get(labels);
  if (marked === undefined) {
    marked = dropNameLater({ ...labels });
    postponed.set(labels, marked);
  }
  return marked;
};

/** The labels in the result of a query. */
export const resultLabels = (labels: Labels): Labels =>
  losesName.has(labels) ? withoutName(labels) : labels;

/** Only the given labels. An empty value means that there is no such label. */
export const pickLabels = (labels: Labels, names: readonly string[]): Labels => {
  const picked = {};
  for (const name of names) if (labelOf(labels, name) !== '') addLabel(picked, name, labelOf(labels, name));
  return picked;
};

/** All labels except the given ones. */
export const omitLabels = (labels: Labels, names: readonly string[]): Labels => {
  const left = {};
  for (const name in labels) if (!names.includes(name)) addLabel(left, name, labelOf(labels, name));
  return left;
};

/** Sets a label. An empty value removes it. */
export const setLabel = (labels: Labels, name: string, value: string): Labels =>
  value === '' ? omitLabels(labels, [name]) : { ...labels, [name]: value };

const PLAIN_NAME = /^[a-zA-Z_][a-zA-Z0-9_]*$/;

/** Formats a label name like Prometheus: quoted unless it is a plain identifier. */
export const printLabelName = (name: string): string => (PLAIN_NAME.test(name) ? name : quoteText(name));

/** `{__name__="up", job="a"}`, as in Prometheus's messages. */
export const printLabels = (labels: Labels): string =>
  `{${Object.keys(labels)
    .sort()
    .map((name) => `${printLabelName(name)}=${quoteText(labels[name] ?? '')}`)
    .join(', ')}}`;
