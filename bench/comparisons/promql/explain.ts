import type { Difference } from './differential.ts';

const CALENDAR = /\b(?:minute|hour|day_of_week|day_of_month|day_of_year|days_in_month|month|year)\b/;

/** Whether the two values of a difference are within a relative tolerance of each other. */
const isWithin = (what: string, share: number): boolean => {
  const [, ours, theirs] = /^value: .* (\S+) \| (\S+)$/.exec(what) ?? [];
  const [x, y] = [Number(ours), Number(theirs)];
  return Math.abs(x - y) <= share * Math.max(Math.abs(x), Math.abs(y));
};

interface Reason {
  readonly why: string;
  readonly applies: (difference: Difference) => boolean;
}

/** Differences that are due to Prometheus 2, each with the reason. */
const REASONS_OF_2: readonly Reason[] = [
  {
    why: 'atan2 keeps the name of its left side in Prometheus 2; an operator that is no comparison drops it in 3',
    applies: ({ query }) => query.includes('atan2'),
  },
  {
    why: 'predict_linear of a range pinned by @ moves the range with each step in Prometheus 2 and holds it in 3',
    applies: ({ query, at }) => at.includes('"step"') && /predict_linear\(.*@/.test(query),
  },
  {
    why: 'stddev and stdvar of a single NaN or Inf are 0 in Prometheus 2 and NaN in 3',
    applies: ({ query, what }) => /\bstd(?:dev|var)\b/.test(query) && /NaN/.test(what),
  },
  {
    why: 'a comparison between vectors needs unique matches: in Prometheus 3 for all series, in 2 only for those that it returns',
    applies: ({ what }) => what.startsWith('only ours refuses: multiple matches for labels'),
  },
  {
    why: 'rate and increase: Prometheus 3 limits the way to a far start of the range to half the spacing before it looks where the counter would be zero, 2 after that; both were calculated from the points',
    applies: ({ byExtrapolation }) => byExtrapolation,
  },
  {
    why: 'several matches of which a comparison filters out all but one are only an error in Prometheus 3',
    applies: ({ what }) => what.startsWith('only ours refuses: multiple matches'),
  },
  {
    why: 'a quantile that is exactly an infinite value: NaN up to Prometheus 3.14, because the next value counts with a weight of 0',
    applies: ({ query, what }) => /\bquantile/.test(query) && /NaN \| [+-]Inf$/.test(what),
  },
];

/** Differences to every version, each with the reason. */
const REASONS: readonly Reason[] = [
  {
    why: 'statistics: Prometheus 3.16 also counts the samples that are read within subqueries',
    applies: ({ query, what }) => /\[[^\]]*:/.test(query) && what.startsWith('samples read'),
  },
  {
    why: 'the date of NaN or Inf: Go leaves their conversion to an integer to the machine, here it is NaN',
    applies: ({ query, what }) =>
      CALENDAR.test(query) &&
      (/^value: .* NaN \||^only ours: .*"value","NaN"/.test(what) || /\bodd\b/.test(query)),
  },
  {
    why: 'a histogram times NaN: Prometheus also multiplies the empty buckets that it keeps',
    applies: ({ query, what }) =>
      /NaN|Inf|scalar|\bodd\b/.test(query) && /^only theirs: .*…\S+ NaN$/.test(what),
  },
  {
    why: 'rate of gauges within histogram_count or histogram_sum: Prometheus then reads no buckets, and misses resets',
    applies: ({ query }) =>
      /histogram_(?:count|sum|avg)\(/.test(query) && /\b(?:i?rate|increase|resets)\(.*waiting/.test(query),
  },
  {
    why: 'a quantile of negative counts ends in one of the empty buckets that Prometheus keeps',
    applies: ({ query }) => /histogram_quantiles?\(.*-[a-z]/.test(query),
  },
  {
    why: 'resets and rates of negated histograms: a bucket that is gone differs from an empty one that Prometheus keeps',
    applies: ({ query }) => /\b(?:resets|rate|increase)\(\(*-[a-z]/.test(query),
  },
  {
    why: 'timestamp of a selector with @ and offset: Prometheus ignores the offset, but reads only the samples before it',
    applies: ({ query }) => /timestamp\(.*(?:offset.*@|@.*offset)/.test(query),
  },
  {
    why: 'a value made into a label by count_values shows its last bit, and powers, exponentials and angles differ there between languages',
    applies: ({ query, what }) =>
      /count_values/.test(query) &&
      /\^|\b(?:exp|a?(?:sin|cos|tan)h?|atan2|ln|log2|log10)\b/.test(query) &&
      what.startsWith('only'),
  },
  {
    why: 'the first duplicate of series from count_values, which Prometheus lists in random order',
    applies: ({ query, what }) => query.includes('count_values') && what.startsWith('error: found duplicate'),
  },
  {
    why: 'delayed name removal: of series of `or` that got their name from the right side later, Prometheus removes it too',
    applies: ({ peer, query, at }) =>
      peer.includes('delayed-name-removal') && / or /.test(query) && at.includes('"step"'),
  },
  {
    why: 'logarithms, exponentials and angles differ in their last bit between languages, which a difference of nearly equal values shows',
    applies: ({ query, what }) =>
      /\b(?:exp|a?(?:sin|cos|tan)h?|atan2|ln|log2|log10)\b/.test(query) && isWithin(what, 1e-6),
  },
  {
    why: 'powers differ in their last bit between languages, and the remainder or the angle of a large number shows nothing else',
    applies: ({ query, what }) => /\^.*%|\b(?:sin|cos|tan)\(.*\^/.test(query) && what.startsWith('value'),
  },
  {
    why: 'quantiles of native histograms are interpolated with powers, whose last bit a remainder shows',
    applies: ({ query, what }) => /%.*histogram_quantile/.test(query) && isWithin(what, 1e-6),
  },
  {
    why: 'quantiles of native histograms are interpolated with powers, whose last bit count_values shows in a label',
    applies: ({ query, what }) =>
      /count_values.*histogram_quantile/.test(query) && /^only .*"value","-?\d+\.\d{12}/.test(what),
  },
  {
    why: 'stddev and stdvar of values that are large beside their spread: the last digits depend on the order of the series',
    applies: ({ query, what }) => /\bstd(?:dev|var)\b/.test(query) && isWithin(what, 1e-5),
  },
];

/** @returns why a difference isn't a bug of ours, or null if it is unexplained */
export const explain = (difference: Difference): string | null =>
  [...(difference.peer.startsWith('2.') ? REASONS_OF_2 : []), ...REASONS].find(({ applies }) =>
    applies(difference),
  )?.why ?? null;
