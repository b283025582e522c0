import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

import { isStartName } from './start-series.ts';

/** A compiled matcher of a label. */
export interface LabelTest {
  readonly label: string;
  /** The only value that passes, or null if there may be others. */
  readonly value: string | null;
  accepts(value: string): boolean;
}

/** A compiled selector, to test many series. */
export interface SeriesTest {
  /** The only metric name that can match, or null if any name may. */
  readonly name: string | null;
  /** Whether a name satisfies all matchers of `__name__`. No selector finds start series. */
  acceptsName(name: string): boolean;
  /** The tests of labels that no series without the label passes, those of exact values first. */
  readonly required: readonly LabelTest[];
  /**
   * Whether the labels satisfy all other matchers.
   * @param passed one of `required` that they are known to pass
   */
  acceptsLabels(labels: Labels, passed?: LabelTest): boolean;
}

/** Tests each value once, because many series have the same one and some patterns are slow. */
const remembered = (accepts: (value: string) => boolean): ((value: string) => boolean) => {
  const known = new Map<string, boolean>();
  return (value) => {
    let result = known.get(value);
    if (result === undefined) {
      result = accepts(value);
      known.set(value, result);
    }
    return result;
  };
};

const compile = (matcher: Matcher): LabelTest => {
  const { name: label, op, value } = matcher;
  const accepts = matcherTest(matcher);
  if (op === '=') return { label, value, accepts };
  return { label, value: null, accepts: op === '!=' ? accepts : remembered(accepts) };
};

/** Compiles matchers. A missing label equals the empty string (Prometheus documentation, "Querying basics"). */
export const compileMatchers = (matchers: readonly Matcher[]): SeriesTest => {
  const tests = matchers.map(compile);
  const ofName = tests.filter((test) => test.label === '__name__');
  // Exact values come first, because they are tested and found fastest.
  const ofLabels = tests
    .filter((test) => test.label !== '__name__')
    .sort((a, b) => Number(b.value !== null) - Number(a.value !== null));
  return {
    name: matchers.find((matcher) => matcher.name === '__name__' && matcher.op === '=')?.value ?? null,
    acceptsName: (name) => !isStartName(name) && ofName.every((test) => test.accepts(name)),
    required: ofLabels.filter(({ accepts }) => !accepts('')),
    acceptsLabels: (labels, passed) => {
      for (const test of ofLabels)
        if (test !== passed && !test.accepts(labelOf(labels, test.label))) return false;
      return true;
    },
  };
};
