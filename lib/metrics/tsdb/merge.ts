import { SampleColumns } from '#lib/model/series/points.ts';
import type { Sample } from '#lib/model/series/sample.ts';

/** Whether a run continues past a time: it has a value before it and another sample after it. */
const goesOn = (run: readonly Sample[], next: number): boolean => {
  const before = run[next - 1];
  return before !== undefined && !before.stale && next < run.length;
};

/**
 * Merges runs of one series that were written separately under the same labels, after a restart or because the
 * target was recreated. Sorted by time. At equal timestamps, a value wins over an end, and the earlier run over the
 * later. An end within another run that continues doesn't end the series.
 * @param runs each with its oldest sample first
 */
export const mergeRuns = (runs: readonly (readonly Sample[])[]): readonly Sample[] => {
  const [only = [], ...others] = runs;
  const joined =
    others.length === 0 ? only : runs.toSorted((a, b) => (a[0]?.at ?? 0) - (b[0]?.at ?? 0)).flat();
  if (joined.every((sample, i) => i === 0 || sample.at > (joined[i - 1]?.at ?? 0))) return joined;
  const next = runs.map(() => 0);
  const merged: Sample[] = [];
  for (;;) {
    let at = Number.POSITIVE_INFINITY;
    runs.forEach((run, i) => (at = Math.min(at, run[next[i] ?? 0]?.at ?? Number.POSITIVE_INFINITY)));
    if (at === Number.POSITIVE_INFINITY) return merged;
    let value: Sample | null = null;
    let end: Sample | null = null;
    runs.forEach((run, i) => {
      let sample = run[next[i] ?? 0];
      for (; sample?.at === at; sample = run[next[i] ?? 0]) {
        if (sample.stale) end ??= sample;
        else value ??= sample;
        next[i] = (next[i] ?? 0) + 1;
      }
    });
    const kept: Sample | null =
      value ??
      (runs.some((run, i) => run[(next[i] ?? 0) - 1]?.at !== at && goesOn(run, next[i] ?? 0)) ? null : end);
    if (kept !== null) merged.push(kept);
  }
};

/**
 * Sorts runs that were read one after another. Only those that overlap are merged, which needs an object for each sample.
 * @param ends the index after each run
 */
export const inOrder = (samples: SampleColumns, ends: readonly number[]): Iterable<Sample> => {
  const { instants } = samples.points;
  const runs = ends
    .map((end, i) => ({ first: ends[i - 1] ?? 0, end }))
    .filter(({ first, end }) => first < end)
    .sort((a, b) => (instants[a.first] ?? 0) - (instants[b.first] ?? 0));
  const sorted = new SampleColumns();
  for (const { first, end } of runs) sorted.append(samples, first, end);
  if (sorted.isRising) return sorted;
  const all = [...samples];
  // Samples with their own timestamps may be older than those of an earlier block.
  return mergeRuns(runs.map(({ first, end }) => all.slice(first, end).sort((a, b) => a.at - b.at)));
};
