import type { SeriesTest } from '#lib/metrics/tsdb/matcher.ts';
import type { SeriesInfo } from '#lib/metrics/tsdb/series-index.ts';
import { isStartName, ownerLabels, ownerName, startName } from '#lib/metrics/tsdb/start-series.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import { columnsOf, SampleColumns } from '#lib/model/series/points.ts';
import type { StartLookup } from '#lib/model/series/sample.ts';

import type { Found, SelectedSeries } from './selection.ts';

type Infos = Iterable<readonly SeriesInfo[]>;

/** Finds the start series of the series that pass a test. */
export const startsTest = (test: SeriesTest): SeriesTest => ({
  ...test,
  name: test.name === null ? null : startName(test.name),
  acceptsName: (name) => isStartName(name) && test.acceptsName(ownerName(name)),
});

const lookupIn = ({ samples }: SelectedSeries): StartLookup => {
  const { points, stale } = samples instanceof SampleColumns ? samples : columnsOf(samples);
  return (at) => {
    const index = points.countUntil(at) - 1;
    return points.instants[index] === at && !stale.has(index) ? (points.values[index] ?? 0) : 0;
  };
};

/**
 * Reads series with their start timestamps. Each start series is read just before its owner, so that only one is held.
 * @param read returns the series in the given order
 */
export function* withStarts(owners: Infos, starts: Infos, read: (infos: Infos) => Found): Found {
  const byOwner = new Map<string, SeriesInfo[]>();
  for (const part of starts) {
    for (const info of part) {
      const key = labelsKey(ownerLabels(info.labels));
      byOwner.set(key, [...(byOwner.get(key) ?? []), info]);
    }
    yield null;
  }
  function* paired(): Infos {
    for (const part of owners)
      yield byOwner.size === 0
        ? part
        : part.flatMap((info) => [...(byOwner.get(labelsKey(info.labels)) ?? []), info]);
  }
  let last: SelectedSeries | null = null;
  for (const found of read(paired())) {
    if (found === null) yield null;
    else if (isStartName(found.labels.__name__ ?? '')) last = found;
    else if (last === null) yield found;
    else {
      const own = byOwner.get(labelsKey(found.labels))?.[0];
      yield last.infos.some((info) => info === own) ? { ...found, startOf: lookupIn(last) } : found;
    }
  }
}
