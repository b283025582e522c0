import type { Head } from '#lib/metrics/tsdb/head.ts';
import { placeIn } from '#lib/metrics/tsdb/labels-hash.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import type { SeriesTest } from '#lib/metrics/tsdb/matcher.ts';
import { RefSet } from '#lib/metrics/tsdb/ref-set.ts';
import type { SeriesInfo } from '#lib/metrics/tsdb/series-index.ts';
import { compileTombs, gapsIn, remaining } from '#lib/metrics/tsdb/tomb.ts';
import type { Span } from '#lib/metrics/tsdb/tomb.ts';
import type { FoundSeries } from '#lib/model/series/found-series.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { LookbackSteps, SampleSpan } from '#lib/model/series/points.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Warn } from '../storage/block-cursor.ts';
import { addLabelTexts } from '../storage/ended-labels.ts';
import type { TolerantReader } from '../storage/tolerant-reader.ts';
import type { SeriesParts } from '../tsdb/series-index.ts';
import { byLabels } from './by-labels.ts';
import { headStats } from './head-stats.ts';
import { SeriesScan } from './series-scan.ts';
import { startsTest, withStarts } from './start-selection.ts';

/** A label set with its samples, and all series that it has. */
export interface SelectedSeries extends FoundSeries {
  readonly infos: readonly SeriesInfo[];
}

/** Yields series one by one, and null in between so that the caller can pause. */
export type Found = Generator<SelectedSeries | null, void, void>;

const isAllTime = (from: Ms, to: Ms): boolean =>
  from <= Number.MIN_SAFE_INTEGER && to >= Number.MAX_SAFE_INTEGER;

const SERIES_BETWEEN_RESTS = 32;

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
  read: (infos: SeriesInfo[][], span: SampleSpan) => Found,
): Found {
  for (const alike of Map.groupBy(buried, ({ deleted }) => JSON.stringify(deleted)).values())
    for (const gap of gapsIn(range, alike[0]?.deleted ?? []))
      yield* read([alike.map(({ info }) => info)], { ...gap, steps: { from: gap.to, stepMs: LATEST } });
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
    infos: Iterable<readonly SeriesInfo[]>,
    wanted: SampleSpan,
    damaged: Warn = () => undefined,
  ): Found {
    const { from, to } = wanted;
    const { firsts, repeated } = yield* byLabels(infos);
    const tombs = firsts.length === 0 ? [] : (readerOf()?.tombs() ?? []);
    const deletedOf = compileTombs(tombs.filter((tomb) => tomb.from <= to && tomb.to >= from));
    // A step sees an older sample if the newest one was deleted. Then no sample and no series is left out.
    const hasDeleted = tombs.length > 0 && firsts.some(({ labels }) => deletedOf(labels) !== null);
    const span = hasDeleted ? { ...wanted, steps: null } : wanted;
    using scan = new SeriesScan(head, () => readerOf()?.cursors(from, to, damaged) ?? [], span);
    for (let i = 0; i < firsts.length; i += 1) {
      const first = firsts[i];
      if (first === undefined) break;
      const { labels } = first;
      const same = (repeated.size > 0 ? repeated.get(i) : undefined) ?? [first];
      while (!scan.read(same)) yield null;
      const samples = scan.take();
      const deleted = hasDeleted ? deletedOf(labels) : null;
      const left = samples === null || deleted === null ? null : remaining(samples, deleted);
      if (samples !== null && left?.length !== 0) yield { labels, samples: left ?? samples, infos: same };
      if ((i + 1) % SERIES_BETWEEN_RESTS === 0) yield null;
    }
    const warning = readerOf()?.warning() ?? null;
    if (warning !== null) damaged(warning);
  }

  /** The series in memory, and those that exist only on disk and ended after `from`. */
  function* infosOf(test: SeriesTest, from: Ms): SeriesParts {
    yield* head.match(test);
    const reader = readerOf();
    if (reader !== null) yield* reader.ended(from, test);
  }

  /** @param started finds the series whose start timestamps are read, too; null: none */
  const read = (
    infos: Iterable<readonly SeriesInfo[]>,
    started: SeriesTest | null,
    span: SampleSpan,
    damaged?: Warn,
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
    named: (name: string, matching: (labels: Labels) => boolean, from: Ms, to: Ms, damaged?: Warn): Found =>
      of(infosOf(nameTest(name, matching), from), { from, to, steps: null }, damaged),
    /** The series of a metric that exist only on disk, and ended at or after `from`. */
    ended: (name: string, matching: (labels: Labels) => boolean, from: Ms): Iterable<readonly SeriesInfo[]> =>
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
      damaged?: Warn,
    ): Found => {
      const test = compileMatchers(matchers);
      return read(infosOf(test, from), wantsStarts ? test : null, { from, to, steps }, damaged);
    },
    /** The samples in `[from, to]` of the series with these references. */
    referenced: (refs: Pick<ReadonlySet<number>, 'has'>, from: Ms, to: Ms, wantsStarts = false): Found => {
      const test = compileMatchers([]);
      const infos = infosOf(test, from).map((part) => part.filter(({ ref }) => refs.has(ref)));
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
      const visit = (info: SeriesInfo): void => {
        if (held?.has(info.ref) === false) return;
        const deleted = buried.length < MAX_BURIED ? deletedOf(info.labels) : null;
        if (deleted === null) add(info);
        else buried.push({ info, deleted });
      };
      for (const matchers of selectors.length === 0 ? [[]] : selectors)
        for (const part of infosOf(compileMatchers(matchers), from)) {
          part.forEach(visit);
          yield;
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
      for (const part of head.match(compileMatchers([]))) {
        for (const { labels } of part) addLabelTexts(texts, labels, label);
        yield;
      }
      return texts.union(yield* reader.endedLabels(label));
    },
  };
};

export type Selection = ReturnType<typeof createSelection>;
