import type { PeerAnswer, PeerData } from './peer.ts';

const TOLERANCE = 1e-9;

/** How two responses to the same query compare. `close`: all values are within 1e-9, but not identical. */
export type Verdict =
  | { readonly kind: 'equal' | 'close' | 'both-refuse' }
  | { readonly kind: 'different'; readonly what: string };

/** Values by label set and timestamp. */
type Points = Map<string, string>;

interface Element {
  readonly metric: Readonly<Record<string, string>>;
  readonly value?: readonly [number, string];
  readonly values?: readonly (readonly [number, string])[];
  readonly histogram?: HistogramPoint;
  readonly histograms?: readonly HistogramPoint[];
}

/** The count of each bucket follows its rule for the bounds and the bounds. */
type HistogramPoint = readonly [
  at: number,
  {
    readonly count: string;
    readonly sum: string;
    readonly buckets?: readonly (readonly [number, string, string, string])[];
  },
];

/** Each number of a histogram with a name of its own. */
const numbersOf = ([at, { count, sum, buckets = [] }]: HistogramPoint): [string, string][] => [
  [`@${at} count`, count],
  [`@${at} sum`, sum],
  ...buckets.map(([rule, lower, upper, each]): [string, string] => [
    `@${at} ${rule}:${lower}…${upper}`,
    each,
  ]),
];

const keyOf = (metric: Element['metric']): string =>
  JSON.stringify(Object.entries(metric).toSorted(([a], [b]) => (a < b ? -1 : 1)));

const pointsOf = (data: PeerData): Points => {
  if (data.resultType === 'scalar' || data.resultType === 'string') {
    const [at, value] = data.result as readonly [number, string]; // the documented shape of both types
    return new Map([[String(at), value]]);
  }
  const elements = data.result as readonly Element[]; // the documented shape of vectors and matrices
  return new Map(
    elements.flatMap(({ metric, value, values, histogram, histograms }) =>
      [
        ...(values ?? (value === undefined ? [] : [value])).map(([at, text]): [string, string] => [
          `@${at}`,
          text,
        ]),
        ...(histograms ?? (histogram === undefined ? [] : [histogram])).flatMap(numbersOf),
      ].map(([place, text]): [string, string] => [`${keyOf(metric)} ${place}`, text]),
    ),
  );
};

const readBy = ({ stats }: PeerData): number | undefined => stats?.samples.totalQueryableSamples;

const numberOf = (text: string): number => Number(text.replace('Inf', 'Infinity'));

const closeness = (a: string, b: string): 'equal' | 'close' | 'different' => {
  if (a === b) return 'equal';
  const [x, y] = [numberOf(a), numberOf(b)];
  return Math.abs(x - y) <= TOLERANCE * Math.max(Math.abs(x), Math.abs(y)) ? 'close' : 'different';
};

/** Strips label sets, since hash order decides which of several equal candidates an error names. */
const errorText = (text: string): string =>
  text.replace('invalid parameter "query": ', '').replaceAll(/\{[^{}]*\}/g, '{}');

/**
 * Compares two responses of the query API.
 * @param comparesWork whether both must have read the same number of samples. Prometheus counts a histogram by its size
 * in memory, which depends on the chunk that it is in.
 */
export const compareAnswers = (ours: PeerAnswer, theirs: PeerAnswer, comparesWork: boolean): Verdict => {
  if (ours.status === 'error' && theirs.status === 'error')
    return ours.errorType === theirs.errorType && errorText(ours.error) === errorText(theirs.error)
      ? { kind: 'both-refuse' }
      : { kind: 'different', what: `error: ${ours.error} | ${theirs.error}` };
  if (ours.status === 'error') return { kind: 'different', what: `only ours refuses: ${ours.error}` };
  if (theirs.status === 'error') return { kind: 'different', what: `only theirs refuses: ${theirs.error}` };
  if (ours.data.resultType !== theirs.data.resultType)
    return { kind: 'different', what: `type ${ours.data.resultType} | ${theirs.data.resultType}` };
  const [own, other] = [pointsOf(ours.data), pointsOf(theirs.data)];
  let close = false;
  for (const [key, value] of own) {
    const theirValue = other.get(key);
    if (theirValue === undefined) return { kind: 'different', what: `only ours: ${key} ${value}` };
    const relation = closeness(value, theirValue);
    if (relation === 'different')
      return { kind: 'different', what: `value: ${key} ${value} | ${theirValue}` };
    close ||= relation === 'close';
  }
  for (const [key, value] of other)
    if (!own.has(key)) return { kind: 'different', what: `only theirs: ${key} ${value}` };
  const [read, theirsRead] = [readBy(ours.data), readBy(theirs.data)];
  if (comparesWork && read !== theirsRead)
    return { kind: 'different', what: `samples read: ${read} | ${theirsRead}` };
  return { kind: close ? 'close' : 'equal' };
};
