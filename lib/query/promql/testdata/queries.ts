import { labelOf } from '#lib/model/series/labels.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import { matcherTest } from '#lib/model/series/matcher.ts';
import { runSync } from '#lib/model/task.ts';

import { instantQuery, rangeQuery } from '../query.ts';
import type { Queryable } from '../value.ts';

/** Samples in plain arrays, for the tests of queries. */
export const arraySamples = (all: readonly SeriesPoints[]): Queryable => ({
  select(matchers, from, to) {
    const tests = matchers.map((matcher) => ({ name: matcher.name, holds: matcherTest(matcher) }));
    return all
      .filter(({ labels }) => tests.every(({ name, holds }) => holds(labelOf(labels, name))))
      .map(({ labels, samples }) => ({
        labels,
        samples: samples.filter(({ at }) => at >= from && at <= to),
        ...(samples.some(({ start }) => start !== undefined)
          ? { startOf: (time: Ms) => samples.find(({ at }) => at === time)?.start ?? 0 }
          : {}),
      }))
      .filter(({ samples }) => samples.length > 0);
  },
});

/** Runs an instant query synchronously. */
export const evalInstant = (...args: Parameters<typeof instantQuery>) => runSync(instantQuery(...args));

/** Runs a range query synchronously. */
export const evalRange = (...args: Parameters<typeof rangeQuery>) => runSync(rangeQuery(...args));
