import type { Selection } from '#lib/metrics/service/selection.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { searchIn } from './search.ts';
import type { Found, Search } from './search.ts';
import type { Routing, StoreFor } from '../remote-store/service/user-queries.ts';

type Selectors = readonly (readonly Matcher[])[];

const sorted = (texts: Iterable<string>): string[] => [...new Set(texts)].sort();

/** Without a routing, the local samples are read. */
type Filter = [selectors: Selectors, from: Ms, to: Ms, routing?: Routing, signal?: AbortSignal];

/**
 * What series there are, without their samples.
 * @param read runs a cooperative task
 */
export const createLabelQueries = (
  selection: Pick<Selection, 'labelSets' | 'labelTexts'>,
  read: <T>(work: Task<T>) => Promise<T>,
  storeFor: (routing?: Routing, signal?: AbortSignal) => ReturnType<StoreFor>,
) => {
  /** The label sets of series that match any of the selectors and have samples in the time range. */
  const series = async (...[selectors, from, to, ...asked]: Filter): Promise<Labels[]> =>
    storeFor(...asked)?.series(selectors, from, to) ?? read(selection.labelSets(selectors, from, to));
  /** Sorted. Without selectors, includes every series. */
  const labelNames = async (...[selectors, from, to, ...asked]: Filter): Promise<string[]> =>
    sorted(
      (await storeFor(...asked)?.labelNames(selectors, from, to)) ??
        (await read(selection.labelTexts(null, selectors, from, to))),
    );
  const labelValues = async (name: string, ...[selectors, from, to, ...asked]: Filter): Promise<string[]> =>
    sorted(
      (await storeFor(...asked)?.labelValues(name, selectors, from, to)) ??
        (await read(selection.labelTexts(name, selectors, from, to))),
    );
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
      routing?: Routing,
      signal?: AbortSignal,
    ): Promise<Found[]> => {
      const texts =
        label === null
          ? await labelNames(selectors, from, to, routing, signal)
          : await labelValues(label, selectors, from, to, routing, signal);
      return read(searchIn(texts, search));
    },
  };
};
