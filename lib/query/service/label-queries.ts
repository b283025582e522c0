import type { Selection } from '#lib/metrics/service/selection.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { searchIn } from './search.ts';
import type { Found, Search } from './search.ts';

type Selectors = readonly (readonly Matcher[])[];

const sorted = (texts: Iterable<string>): string[] => [...new Set(texts)].sort();

/**
 * What series there are, without their samples.
 * @param read runs a cooperative task
 */
export const createLabelQueries = (
  selection: Pick<Selection, 'labelSets'>,
  read: <T>(work: Task<T>) => Promise<T>,
) => {
  /** The label sets of series that match any of the selectors and have samples in the time range. */
  const series = (selectors: Selectors, from: Ms, to: Ms): Promise<Labels[]> =>
    read(selection.labelSets(selectors, from, to));
  /** Sorted. Without selectors, includes every series. */
  const labelNames = async (selectors: Selectors, from: Ms, to: Ms): Promise<string[]> =>
    sorted((await series(selectors, from, to)).flatMap((labels) => Object.keys(labels)));
  const labelValues = async (name: string, selectors: Selectors, from: Ms, to: Ms): Promise<string[]> =>
    sorted((await series(selectors, from, to)).flatMap((labels) => labelOf(labels, name) || []));
  return {
    series,
    labelNames,
    labelValues,
    /** Searches the names of labels, or the values of one. */
    search: async (
      label: string | null,
      selectors: Selectors,
      from: Ms,
      to: Ms,
      search: Search,
    ): Promise<Found[]> => {
      const texts =
        label === null
          ? await labelNames(selectors, from, to)
          : await labelValues(label, selectors, from, to);
      return read(searchIn(texts, search));
    },
  };
};
