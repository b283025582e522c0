import { encodePage, MAX_PAGE_SAMPLES, PAGE_SERIES } from '#lib/metrics/tsdb/page.ts';
import type { Page } from '#lib/metrics/tsdb/page.ts';
import type { StoredSeries } from '#lib/metrics/tsdb/series-index.ts';
import { compileTombs } from '#lib/metrics/tsdb/tomb.ts';
import { MAX_INTERVAL_MS, uncovered } from '#lib/metrics/tsdb/uncovered.ts';
import type { ImportCounts } from '#lib/model/series/history-import.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample, SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ImportedBlock } from '../storage/imported-block.ts';
import type { Samples } from './samples.ts';
import type { Selection } from './selection.ts';

/** The first and the last timestamp of some series. */
export const boundsOf = (series: readonly SeriesPoints[]): { readonly minMs: Ms; readonly maxMs: Ms } => ({
  minMs: series.reduce((min, { samples }) => Math.min(min, samples[0]?.at ?? min), Infinity),
  maxMs: series.reduce((max, { samples }) => Math.max(max, samples.at(-1)?.at ?? max), -Infinity),
});

const byName = (series: readonly SeriesPoints[]): Map<string, SeriesPoints[]> =>
  Map.groupBy(series, ({ labels }) => labels.__name__ ?? '');

const isOneOf = (series: readonly SeriesPoints[]): ((labels: Labels) => boolean) => {
  const keys = new Set(series.map(({ labels }) => labelsKey(labels)));
  return (labels) => keys.has(labelsKey(labels));
};

/** What is stored of a metric's series around their time, by `labelsKey`. */
function* storedOf(
  selection: Selection,
  name: string,
  series: readonly SeriesPoints[],
): Task<Map<string, Iterable<Sample>>> {
  const { minMs, maxMs } = boundsOf(series);
  const stored = new Map<string, Iterable<Sample>>();
  const warnings: string[] = [];
  const [from, to] = [minMs - MAX_INTERVAL_MS, maxMs + MAX_INTERVAL_MS];
  for (const found of selection.named(name, isOneOf(series), from, to, (text) => warnings.push(text)))
    if (found === null) yield;
    else stored.set(labelsKey(found.labels), found.samples);
  // Thinned or damaged samples are no reason to leave any out. Queries see equal timestamps once.
  return warnings.length > 0 ? new Map() : stored;
}

/**
 * The samples that should be stored. All are added to `counts`.
 * @param presentFrom a later sample is left out if it would be the newest one of its series
 */
export function* missingOf(
  selection: Selection,
  all: readonly SeriesPoints[],
  presentFrom: Ms,
  counts: ImportCounts,
): Task<SeriesPoints[]> {
  const deletedOf = compileTombs(selection.tombs());
  const missing: SeriesPoints[] = [];
  for (const [name, series] of byName(all)) {
    const stored = yield* storedOf(selection, name, series);
    for (const { labels, samples } of series) {
      const own = [...(stored.get(labelsKey(labels)) ?? [])];
      const until = Math.max(presentFrom, own.at(-1)?.at ?? 0);
      const deleted = deletedOf(labels) ?? [];
      const unknown = uncovered(samples, own);
      const past = unknown.filter(({ at }) => at <= until);
      const kept = past.filter(({ at }) => !deleted.some(({ from, to }) => at >= from && at <= to));
      counts.known += samples.length - unknown.length;
      counts[until > presentFrom ? 'known' : 'recent'] += unknown.length - past.length;
      counts.deleted += past.length - kept.length;
      counts.stored += kept.length;
      if (kept.length > 0) missing.push({ labels, samples: kept });
      yield;
    }
  }
  return missing;
}

/** Encodes series as a block. Those that a later day has brought keep their references. */
export function* blockOf(
  { selection, newRef }: Pick<Samples, 'selection' | 'newRef'>,
  all: readonly SeriesPoints[],
): Task<ImportedBlock> {
  const bounds = boundsOf(all);
  const known = new Map<string, number>();
  for (const [name, same] of byName(all))
    for (const part of selection.ended(name, isOneOf(same), bounds.maxMs)) {
      for (const { clock, labels, ref } of part) if (clock === null) known.set(labelsKey(labels), ref);
      yield;
    }
  const series: StoredSeries[] = [];
  const add = (labels: Labels): number => {
    const ref = newRef();
    series.push({ ref, clock: null, report: false, labels });
    return ref;
  };
  const numbered = all
    .map(({ labels, samples }) => ({ ref: known.get(labelsKey(labels)) ?? add(labels), samples }))
    .sort((a, b) => a.ref - b.ref);
  const pages: Page[] = [];
  let [first, pending, samples] = [0, 0, 0];
  for (const [i, each] of numbered.entries()) {
    pending += each.samples.length;
    if (i + 1 < Math.min(numbered.length, first + PAGE_SERIES) && pending < MAX_PAGE_SAMPLES) continue;
    pages.push(encodePage(numbered.slice(first, i + 1)));
    [first, pending, samples] = [i + 1, 0, samples + pending];
    yield;
  }
  return { ...bounds, number: newRef(), series, samples, pages, refs: numbered.map(({ ref }) => ref) };
}
