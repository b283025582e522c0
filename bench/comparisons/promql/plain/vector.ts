import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

/** One series of an instant vector. */
export interface Element {
  readonly labels: Labels;
  readonly value: SampleValue;
}
export type Vector = readonly Element[];

export interface Point<Value = SampleValue> {
  readonly at: Ms;
  readonly value: Value;
}

/** One series of a range vector over `(from, to]`. An extended range also has the points around it. */
export interface Range {
  readonly labels: Labels;
  readonly points: readonly Point[];
  readonly from: Ms;
  readonly to: Ms;
  readonly extended: 'anchored' | 'smoothed' | null;
}

/** The query is valid, but has no result over these samples. */
export class Refusal extends Error {}

export const isNumber = (value: SampleValue): value is number => typeof value === 'number';
export const isHistogram = (value: SampleValue): value is Histogram => typeof value === 'object';

/** The item at an index, from the end if it is negative. @throws RangeError if there is none */
export const item = <T>(items: readonly T[], index: number): T => {
  const found = items.at(index);
  if (found === undefined) throw new RangeError(`no item ${index} among ${items.length}`);
  return found;
};

/** Each item with the one before it. */
export const neighbors = <T>(items: readonly T[]): (readonly [before: T, after: T])[] =>
  items.slice(1).map((after, i) => [item(items, i), after]);

/** A text that is equal exactly when the labels are. */
export const keyOf = (labels: Labels): string =>
  JSON.stringify(Object.entries(labels).toSorted(([a], [b]) => (a < b ? -1 : 1)));

const filtered = (labels: Labels, keeps: (name: string) => boolean): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([name, value]) => value !== '' && keeps(name)));

/** Only the named labels. */
export const only = (labels: Labels, names: readonly string[]): Labels =>
  filtered(labels, (name) => names.includes(name));

/** All labels except the named ones. */
export const without = (labels: Labels, names: readonly string[]): Labels =>
  filtered(labels, (name) => !names.includes(name));

/** All labels except the metric name. */
export const nameless = (labels: Labels): Labels => without(labels, ['__name__']);

/** Sets a label. An empty value removes it. */
export const withLabel = (labels: Labels, name: string, value: string): Labels =>
  without({ ...labels, [name]: value }, []);

/** Groups elements by labels that are derived from their own. */
export const groupsOf = (
  vector: Vector,
  labelsOf: (labels: Labels) => Labels,
): { readonly labels: Labels; readonly members: Vector }[] =>
  [...Map.groupBy(vector, ({ labels }) => keyOf(labelsOf(labels))).values()].map((members) => ({
    labels: labelsOf(item(members, 0).labels),
    members,
  }));

/** Calculates a value for each series. The results lose their metric name, and null is left out. */
export const computed = <Series extends { readonly labels: Labels }>(
  all: readonly Series[],
  calculate: (series: Series) => SampleValue | null,
): Vector =>
  all.flatMap((series) => {
    const value = calculate(series);
    return value === null ? [] : [{ labels: nameless(series.labels), value }];
  });

/** Joins the vectors of several times into series. */
export const seriesOf = (
  steps: readonly { readonly at: Ms; readonly vector: Vector }[],
): { readonly labels: Labels; readonly points: readonly Point[] }[] => {
  const all = steps.flatMap(({ at, vector }) => vector.map((element) => ({ at, ...element })));
  return [...Map.groupBy(all, ({ labels }) => keyOf(labels)).values()].map((points) => ({
    labels: item(points, 0).labels,
    points,
  }));
};
