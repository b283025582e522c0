import type { Head } from '#lib/metrics/tsdb/head.ts';
import { placeIn } from '#lib/metrics/tsdb/labels-hash.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import type { SeriesTest } from '#lib/metrics/tsdb/matcher.ts';
import { mergeRuns } from '#lib/metrics/tsdb/merge.ts';
import { RefSet } from '#lib/metrics/tsdb/ref-set.ts';
import type { SeriesInfo } from '#lib/metrics/tsdb/series-index.ts';
import { compileTombs, gapsIn, remaining } from '#lib/metrics/tsdb/tomb.ts';
import type { Span } from '#lib/metrics/tsdb/tomb.ts';
import type { FoundSeries } from '#lib/model/series/found-series.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { SampleColumns } from '#lib/model/series/points.ts';
import type { LookbackSteps, SampleSpan } from '#lib/model/series/points.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { addLabelTexts } from '../storage/ended-labels.ts';
import type { SampleReader } from '../storage/reader.ts';
import type { TolerantReader } from '../storage/tolerant-reader.ts';
import { headStats } from './head-stats.ts';
import { startsTest, withStarts } from './start-selection.ts';

/** Called for each page that can't be read. */
type Damaged = (warning: string) => void;

/** A label set with its samples, and all series that it has. */
export interface SelectedSeries extends FoundSeries {
  readonly infos: readonly SeriesInfo[];
}

/** Yields series one by one, and null in between so that the caller can pause. */
export type Found = Generator<SelectedSeries | null, void, void>;

const ALL = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY, steps: null };

const isAllTime = (from: Ms, to: Ms): boolean =>
  from <= Number.MIN_SAFE_INTEGER && to >= Number.MAX_SAFE_INTEGER;

/** How many series are read from blocks at once, a few pages' worth. */
const BATCH = 1024;
/** Without blocks, samples are used while they are in the processor's cache. */
const BATCH_IN_MEMORY = 32;
/** How many samples one batch may read, the same as a whole query: Prometheus's default `--query.max-samples`. */
const MAX_SAMPLES = 50_000_000;
const SERIES_BETWEEN_RESTS = 32;
const SERIES_BETWEEN_YIELDS = 500;

/** The series with the same labels, which are several references if their target was added again. */
function* byLabels(infos: Iterable<SeriesInfo | null>): Generator<null, (readonly SeriesInfo[])[]> {
  const all: (readonly SeriesInfo[])[] = [];
  let mayRepeat = false;
  for (const info of infos) {
    if (info === null || all.length % SERIES_BETWEEN_YIELDS === 0) yield null;
    if (info === null) continue;
    all.push([info]);
    mayRepeat ||= info.mayRepeat;
  }
  if (!mayRepeat) return all;
  const known = new Map<number, SeriesInfo[]>();
  for (const [i, [info]] of all.entries()) {
    if (i % SERIES_BETWEEN_YIELDS === 0) yield null;
    if (info === undefined) continue;
    const place = placeIn(known, info, (same) => same[0]?.labels ?? {});
    const same = known.get(place);
    if (same === undefined) known.set(place, [info]);
    else if (same.every(({ ref }) => ref !== info.ref)) same.push(info);
  }
  return [...known.values()];
}

/**
 * Joins the runs of one series. Consecutive runs are appended to the first one; only overlapping ones are merged.
 */
const joined = (given: readonly SampleColumns[]): Iterable<Sample> => {
  const [only] = given;
  if (only?.isRising === true && given.length === 1) return only;
  const runs = given.toSorted((a, b) => (a.points.instants[0] ?? 0) - (b.points.instants[0] ?? 0));
  const follow = runs.every(
    (run, i) =>
      run.isRising && (i === 0 || (run.points.instants[0] ?? 0) > (runs[i - 1]?.points.instants.at(-1) ?? 0)),
  );
  // Samples with their own timestamps may be older than those of an earlier block.
  if (!follow) return mergeRuns(runs.map((run) => [...run].sort((a, b) => a.at - b.at)));
  const [first, ...others] = runs;
  for (const run of others) first?.append(run, ALL);
  return first ?? [];
};

/**
 * Whether every step sees a sample of this run or of a later one, so that no block is needed. A sample that came late
 * may be older than those in a block.
 */
const coversSteps = (run: SampleColumns | undefined, steps: LookbackSteps | null, sealedUntil: Ms): boolean =>
  run !== undefined &&
  steps !== null &&
  run.isRising &&
  (run.points.instants[run.points.countUntil(steps.from) - 1] ?? sealedUntil) > sealedUntil;

/** The end of the blocks in a range; null: there are none. Asks the disk again only after another one was sealed. */
const blocksIn = (
  head: Head,
  readerOf: () => SampleReader | null,
  { from, to }: SampleSpan,
): (() => Ms | null) => {
  let dropped: number | null = null;
  let until: Ms | null = null;
  return () => {
    if (head.dropped !== dropped) until = readerOf()?.sealedUntil(from, to) ?? null;
    ({ dropped } = head);
    return until;
  };
};

/** Leaves out series whose newest sample is in memory and isn't wanted, before anything is created for them. */
const wantedOf = (
  head: Head,
  batch: (readonly SeriesInfo[])[],
  { from, to, steps }: SampleSpan,
  sealedUntil: Ms | null,
): (readonly SeriesInfo[])[] => {
  const wants = steps?.wants;
  if (wants === undefined) return batch;
  const since = sealedUntil === null ? from : Math.max(from, sealedUntil + 1);
  return batch.filter(
    (infos) => infos.length > 1 || infos[0] === undefined || !head.endsUnwanted(infos[0], since, to, wants),
  );
};

/** Reads the samples of sealed blocks for those series whose samples in memory aren't enough. */
function* olderOf(
  reader: SampleReader | null,
  batch: readonly (readonly SeriesInfo[])[],
  recent: readonly (readonly SampleColumns[])[],
  span: SampleSpan,
  sealedUntil: Ms,
  damaged: Damaged,
): Generator<null, ReadonlyMap<number, SampleColumns> | null> {
  if (reader === null) return null;
  const refs: number[] = [];
  batch.forEach((infos, n) =>
    infos.forEach(({ ref }, run) => {
      if (!coversSteps(recent[n]?.[run], span.steps, sealedUntil)) refs.push(ref);
    }),
  );
  return refs.length === 0 ? null : yield* reader.samples(refs, span, damaged, MAX_SAMPLES);
}

/** A series with deleted samples. */
interface Buried {
  readonly info: SeriesInfo;
  readonly deleted: readonly Span[];
}
/** Further ones are listed without a look at their samples, which would take too long. */
const MAX_BURIED = 10_000;
/** A step needs a finite time. */
const LATEST: Ms = Date.UTC(9999);

/** Those that have a sample left in a range. Only the last one of each part of it is asked for. */
function* survivors(
  buried: readonly Buried[],
  range: Span,
  read: (infos: SeriesInfo[], span: SampleSpan) => Found,
): Found {
  for (const alike of Map.groupBy(buried, ({ deleted }) => JSON.stringify(deleted)).values())
    for (const gap of gapsIn(range, alike[0]?.deleted ?? []))
      yield* read(
        alike.map(({ info }) => info),
        { ...gap, steps: { from: gap.to, stepMs: LATEST } },
      );
}

const nameTest = (name: string, acceptsLabels: (labels: Labels) => boolean): SeriesTest => ({
  name,
  acceptsName: (other) => other === name,
  required: [],
  acceptsLabels,
});

/** Reads the head and the sealed blocks together. */
export const createSelection = (head: Head, readerOf: () => TolerantReader | null) => {
  function* of(
    infos: Iterable<SeriesInfo | null>,
    wanted: SampleSpan,
    damaged: Damaged = () => undefined,
  ): Found {
    const { from, to } = wanted;
    const all = yield* byLabels(infos);
    const tombs = readerOf()?.tombs() ?? [];
    const deletedOf = compileTombs(tombs.filter((tomb) => tomb.from <= to && tomb.to >= from));
    const deleted =
      tombs.length === 0 ? [] : all.map(([info]) => (info === undefined ? null : deletedOf(info.labels)));
    // A step sees an older sample if the newest one was deleted. Then no sample and no series is left out.
    const span = deleted.some((each) => each !== null) ? { ...wanted, steps: null } : wanted;
    const { steps } = span;
    const isLastOnly = steps !== null && to < steps.from + steps.stepMs;
    const sealedUntil = blocksIn(head, readerOf, span);
    for (let i = 0, size = 0; i < all.length; i += size) {
      size = sealedUntil() === null ? BATCH_IN_MEMORY : BATCH;
      const batch = wantedOf(head, all.slice(i, i + size), span, sealedUntil());
      if (batch.length < size) yield null; // a batch that was all left out has no other pause
      // The head is read before the blocks, so that samples sealed in the meantime are found twice instead of never.
      const recent: SampleColumns[][] = [];
      for (const infos of batch) {
        const [only] = infos;
        recent.push(
          infos.length === 1 && only !== undefined
            ? [head.samples(only, from, to, isLastOnly)]
            : infos.map((info) => head.samples(info, from, to, isLastOnly)),
        );
        if (recent.length % SERIES_BETWEEN_RESTS === 0) yield null;
      }
      const until = sealedUntil();
      const older = until === null ? null : yield* olderOf(readerOf(), batch, recent, span, until, damaged);
      for (let n = 0; n < batch.length; n += 1) {
        const infos = batch[n] ?? [];
        const runs: SampleColumns[] = [];
        for (const { ref } of infos) {
          const run = older?.get(ref);
          if (run !== undefined && run.length > 0) runs.push(run);
        }
        for (const run of recent[n] ?? []) if (run.length > 0) runs.push(run);
        const labels = infos[0]?.labels;
        if (runs.length === 0 || labels === undefined) continue;
        const removed = deleted[i + n] ?? null;
        const samples = removed === null ? joined(runs) : remaining(joined(runs), removed);
        if (removed === null || !(samples instanceof SampleColumns) || samples.length > 0)
          yield { labels, samples, infos };
      }
    }
    const warning = readerOf()?.warning() ?? null;
    if (warning !== null) damaged(warning);
  }

  /** The series in memory, and those that exist only on disk and ended after `from`. */
  function* infosOf(test: SeriesTest, from: Ms): Generator<SeriesInfo | null, void> {
    yield* head.match(test);
    const reader = readerOf();
    if (reader !== null) yield* reader.ended(from, test);
  }

  /** @param started finds the series whose start timestamps are read, too; null: none */
  const read = (
    infos: Iterable<SeriesInfo | null>,
    started: SeriesTest | null,
    span: SampleSpan,
    damaged?: Damaged,
  ): Found =>
    started === null
      ? of(infos, span, damaged)
      : withStarts(infos, infosOf(startsTest(started), span.from), (all) => of(all, span, damaged));

  return {
    /** The time of the oldest sample; without any, the end of all time. */
    firstAt: (): Ms =>
      Math.min(head.firstAt ?? Number.POSITIVE_INFINITY, readerOf()?.firstAt() ?? Number.POSITIVE_INFINITY),
    /** The blocks on disk, oldest first. */
    blocks: () => readerOf()?.blocks() ?? [],
    /** What the series in memory consist of. */
    stats: (limit: number) => headStats(head, limit),
    /** The samples in `[from, to]` of a metric's series. */
    named: (
      name: string,
      matching: (labels: Labels) => boolean,
      from: Ms,
      to: Ms,
      damaged?: Damaged,
    ): Found => of(infosOf(nameTest(name, matching), from), { from, to, steps: null }, damaged),
    /** The series of a metric that exist only on disk, and ended at or after `from`. */
    ended: (name: string, matching: (labels: Labels) => boolean, from: Ms): Iterable<SeriesInfo | null> =>
      readerOf()?.ended(from, nameTest(name, matching)) ?? [],
    /** What was deleted, but may still be stored. */
    tombs: () => readerOf()?.tombs() ?? [],
    /**
     * @param steps samples that no step sees may be omitted; null returns all samples
     * @param wantsStarts also reads start timestamps
     */
    select: (
      matchers: readonly Matcher[],
      from: Ms,
      to: Ms,
      steps: LookbackSteps | null,
      wantsStarts = false,
      damaged?: Damaged,
    ): Found => {
      const test = compileMatchers(matchers);
      return read(infosOf(test, from), wantsStarts ? test : null, { from, to, steps }, damaged);
    },
    /** The samples in `[from, to]` of the series with these references. */
    referenced: (refs: Pick<ReadonlySet<number>, 'has'>, from: Ms, to: Ms, wantsStarts = false): Found => {
      const test = compileMatchers([]);
      const infos = infosOf(test, from).filter((info) => info === null || refs.has(info.ref));
      return read(infos, wantsStarts ? test : null, { from, to, steps: null });
    },
    /**
     * The label sets that match any of the selectors, or all without selectors, and have samples in the time range.
     */
    *labelSets(selectors: readonly (readonly Matcher[])[], from: Ms, to: Ms) {
      const held = isAllTime(from, to) ? null : new RefSet();
      if (held !== null) {
        head.mark(from, to, held);
        const reader = readerOf();
        if (reader !== null) yield* reader.mark(from, to, held);
      }
      const found = new Map<number, Labels>();
      const add = (info: SeriesInfo): void =>
        void found.set(
          placeIn(found, info, (labels) => labels),
          info.labels,
        );
      const deletedOf = compileTombs(readerOf()?.tombs() ?? []);
      const buried: Buried[] = [];
      let visited = 0;
      for (const matchers of selectors.length === 0 ? [[]] : selectors)
        for (const info of infosOf(compileMatchers(matchers), from)) {
          if (info === null || (visited += 1) % SERIES_BETWEEN_YIELDS === 0) yield;
          if (info === null || held?.has(info.ref) === false) continue;
          const deleted = buried.length < MAX_BURIED ? deletedOf(info.labels) : null;
          if (deleted === null) add(info);
          else buried.push({ info, deleted });
        }
      for (const series of survivors(buried, { from, to: Math.min(to, LATEST) }, of)) {
        series?.infos.forEach(add);
        yield;
      }
      return [...found.values()];
    },
    /** The values of a label in those label sets; null: the names of their labels. */
    *labelTexts(
      label: string | null,
      selectors: readonly (readonly Matcher[])[],
      from: Ms,
      to: Ms,
    ): Task<Set<string>> {
      const texts = new Set<string>();
      const reader = readerOf();
      if (reader === null || selectors.length > 0 || !isAllTime(from, to) || reader.tombs().length > 0) {
        for (const labels of yield* this.labelSets(selectors, from, to)) addLabelTexts(texts, labels, label);
        return texts;
      }
      let visited = 0;
      for (const info of head.match(compileMatchers([]))) {
        if (info !== null) addLabelTexts(texts, info.labels, label);
        if ((visited += 1) % SERIES_BETWEEN_YIELDS === 0) yield;
      }
      return texts.union(yield* reader.endedLabels(label));
    },
  };
};

export type Selection = ReturnType<typeof createSelection>;
