import type { Exemplar } from '#lib/model/series/exemplar.ts';
import { withSharedLists } from '#lib/model/series/histogram.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesBatch, SeriesPoints } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import { readsStarts } from '#lib/model/series/features.ts';

import { ValuesByRef } from './by-ref.ts';
import type { Segments } from './segments.ts';
import { isInBounds, OrderedWrites, valueOf } from './ordered-writes.ts';
import type { Written, WrittenNumbers } from './ordered-writes.ts';
import { seriesPerTarget, seriesPerService } from './series-budget.ts';
import type { SeriesIndex, SeriesInfo } from './series-index.ts';
import { StartWriter } from './start-writer.ts';
import type { ScrapedStart } from './start-writer.ts';

/** Adds samples by their labels, for rules and for the metrics that this monitor derives. */
export interface Appender {
  /**
   * @param refs where the series of its values are noted, so that a later batch with the same labels finds them at once
   * @throws TooManySeries if there is no room for all of its series; then nothing is added
   */
  append(batch: SeriesBatch, refs?: (number | null)[]): void;
  /**
   * Adds samples with timestamps of their own, in the order of each series.
   * @returns how many were added, and why others weren't
   */
  write(series: readonly SeriesPoints[]): Written;
  /** Does the same for a part of many numbers. */
  writeNumbers(numbers: WrittenNumbers, from: number, to: number): Written;
}

/** What one scrape changed. All other series of the target keep their values. */
export interface ScrapeChanges {
  /** Parallel arrays. */
  readonly changed: { readonly refs: ArrayLike<number>; readonly values: ArrayLike<SampleValue> };
  /** Samples with timestamps from the target. */
  readonly stamped: readonly { readonly ref: number; readonly atMs: Ms; readonly value: SampleValue }[];
  /** The exemplars of series, by reference. */
  readonly exemplars: readonly { readonly ref: number; readonly exemplars: readonly Exemplar[] }[];
  /** Series that end. */
  readonly stale: readonly number[];
  /** All start timestamps of the scrape. Absent if they are the same as before, or aren't read. */
  readonly starts?: readonly ScrapedStart[];
}

/** Adds the scrapes of one target. It refers to its series by number, because most scrapes change few of them. */
export interface ScrapeAppender {
  /**
   * Reserves room for a series of the next scrape, before any series of that scrape is added.
   * @param isStamped whether its samples have timestamps from the target, which need an additional series
   * @throws TooManySeries
   */
  admit(labels: Labels, isStamped: boolean): void;
  /**
   * Finds or adds a series.
   * @param labels including `__name__`
   * @param isReport whether the series is about the scrape itself
   */
  series(labels: Labels, isReport?: boolean): number;
  /** Adds a scrape. Null: it failed, which makes all series stale except those about the scrape itself. */
  commit(at: Ms, scrape: ScrapeChanges | null): void;
  /** Adds the values of series about the scrape that was just committed. */
  report(refs: readonly number[], values: readonly number[]): void;
  /** Ends all series, because the target was removed. */
  end(at: Ms): void;
}

/** A writer has no room for its new series. What it has already stored is kept. */
export class TooManySeries extends Error {
  constructor(most: number) {
    super(
      `it would have more than ${most} series, ended ones included, and there is no room for more: drop labels whose values keep changing, or raise storage.max_series`,
    );
  }
}

export interface AppenderOptions {
  readonly now: () => Ms;
  /** Limit for the series of all writers together, in memory. */
  readonly maxSeries: () => number;
  /** Called whenever that limit refuses series. */
  readonly onFull?: () => void;
  /** @param at the time of the scrape */
  readonly onExemplars?: (series: Labels, exemplars: readonly Exemplar[], at: Ms) => void;
  /** How much older than the newest one of the store a written sample may be that is out of order; absent: not at all. */
  readonly outOfOrderMs?: () => Ms;
}

/** The only way into the sample store. Each writer gets an appender, with its own share of the memory. */
export interface Appenders {
  /** @param reserved how many series it may have, however full the store is */
  appender(reserved?: number): Appender;
  /** @param tracksTimestamps whether series end that have timestamps from the target and are missing in a scrape */
  scrapeAppender(tracksTimestamps?: boolean): ScrapeAppender;
  /** Starts a new segment. Scraped series keep their values in it. */
  roll(): void;
  /** Whether a series has samples in memory, or may still get some from its target. */
  isInUse(info: SeriesInfo): boolean;
  /** How many series ended in the open segment. They stay in memory until it is sealed. */
  readonly ended: number;
}

/** Series with timestamps from their target that end when they are missing. */
const createTracked = (isOn: boolean, end: (ref: number, at: Ms) => void) => {
  const tracked = new Set<number>();
  return {
    add: (ref: number): void => {
      if (isOn) tracked.add(ref);
    },
    /** @param refs null: all */
    end: (refs: readonly number[] | null, at: Ms): void => {
      for (const ref of refs ?? [...tracked]) if (tracked.delete(ref)) end(ref, at);
    },
  };
};

/** What a writer of this monitor needs of the store. */
interface ServiceStore {
  readonly index: SeriesIndex;
  readonly segments: Segments;
  readonly now: () => Ms;
  readonly outOfOrderMs: () => Ms;
  readonly find: (labels: Labels, clock: null) => number | null;
  readonly seriesOf: (labels: Labels, clock: null) => number;
  readonly starts: StartWriter;
  readonly writer: number;
  /** How many series it may have. */
  readonly most: () => number;
  readonly onFull: () => void;
}

const createServiceAppender = ({
  index,
  segments,
  now,
  outOfOrderMs,
  find,
  seriesOf,
  starts,
  writer,
  most,
  onFull,
}: ServiceStore): Appender => {
  /** Finds or adds a series of this writer; null: there is no room for it. */
  const refOf = (labels: Labels): number | null => {
    if (index.onClock(writer).size >= most() && find(labels, null) === null) {
      onFull();
      return null;
    }
    const ref = seriesOf(labels, null);
    index.abandoned.delete(ref);
    index.assign(ref, writer);
    return ref;
  };
  return {
    append: ({ at, values, stale }, refs = []) => {
      let added = 0;
      const lost: number[] = [];
      for (let i = 0; i < values.length; i += 1) {
        const ref = refs[i] ?? null;
        if (ref !== null && index.isWrittenBy(ref, writer)) continue;
        lost.push(i);
        refs[i] = find(values[i]?.labels ?? {}, null);
        if (refs[i] === null) added += 1;
      }
      if (added > 0 && index.onClock(writer).size + added > most()) {
        onFull();
        throw new TooManySeries(most());
      }
      if (values.length + stale.length > 0) segments.changed(now());
      const { open } = segments;
      for (const i of lost) index.assign((refs[i] ??= seriesOf(values[i]?.labels ?? {}, null)), writer);
      values.forEach(({ value, histogram }, i) => open.point(refs[i] ?? 0, at, histogram ?? value, false));
      if (index.abandoned.size > 0) values.forEach((_value, i) => index.abandoned.delete(refs[i] ?? -1));
      for (const labels of stale) {
        const ref = find(labels, null);
        if (ref === null) continue;
        open.point(ref, at, 0, true);
        index.abandoned.add(ref);
      }
    },
    write: (series) => {
      const writes = new OrderedWrites(segments, now(), outOfOrderMs());
      const withStarts = readsStarts();
      for (const { labels, samples } of series) {
        const ref = refOf(labels);
        if (withStarts && ref !== null) starts.write(ref, samples, writes, refOf);
        else for (const sample of samples) writes.add(ref, sample.at, valueOf(sample), sample.stale);
      }
      return writes.written;
    },
    writeNumbers: ({ series, instants, values, stale }, from, to) => {
      const writes = new OrderedWrites(segments, now(), outOfOrderMs());
      for (let i = from; i < to; i += 1) {
        const before = series[i];
        if (before === undefined) break;
        if (before.ref === null || !index.isWrittenBy(before.ref, writer)) before.ref = refOf(before.labels);
        writes.add(before.ref, instants[i] ?? 0, values[i] ?? 0, stale.size > 0 && stale.has(i));
      }
      return writes.written;
    },
  };
};

/** What the appenders of all targets share. */
class ScrapedSeries {
  /** The current value of each series on a clock. */
  readonly alive = new ValuesByRef();
  /**
   * Series on a clock whose samples have their own timestamps. Scrapes still refer to them, although nothing is
   * written to them.
   */
  readonly stamped = new Set<number>();
  /** Clocks with series that were looked up for a scrape that isn't written yet. */
  readonly awaited = new Set<number>();
  /** Clocks of targets that are still scraped. The series about their scrapes may not have samples yet. */
  readonly running = new Set<number>();
  /** How many series ended in the open segment. */
  ended = 0;
}

/** What the appender of a target needs of the store. */
interface ScrapeStore
  extends
    Pick<ServiceStore, 'index' | 'segments' | 'now' | 'starts'>,
    Pick<Required<AppenderOptions>, 'maxSeries' | 'onFull' | 'onExemplars'> {
  readonly find: (labels: Labels, clock: number | null) => number | null;
  readonly seriesOf: (labels: Labels, clock: number | null, report?: boolean) => number;
  readonly scraped: ScrapedSeries;
}

const createScrapeAppender = (store: ScrapeStore, tracksTimestamps: boolean): ScrapeAppender => {
  const { index, segments, now, maxSeries, onExemplars, find, seriesOf, starts, scraped } = store;
  const { alive, stamped, awaited, running } = scraped;
  const clock = index.newClock();
  running.add(clock);
  /** How many series the next scrape adds. */
  let added = 0;
  const ordinalOf = (): number => (segments.open.clocks.get(clock)?.at.length ?? 0) - 1;
  const tick = (at: Ms, down: boolean): number => {
    segments.changed(now());
    segments.open.tick({ clock, at, down });
    awaited.delete(clock);
    return ordinalOf();
  };
  const write = (ref: number, ordinal: number, given: SampleValue): void => {
    const value = typeof given === 'object' ? withSharedLists(given, alive.get(ref)) : given;
    segments.open.change(ref, ordinal, value, false);
    alive.set(ref, value);
  };
  const tracked = createTracked(tracksTimestamps, (ref, at) => {
    const info = index.get(ref);
    if (info !== undefined) segments.open.point(seriesOf(info.labels, null), at, 0, true);
  });
  const finish = (ref: number, ordinal: number): void => {
    stamped.delete(ref);
    if (!alive.delete(ref)) return;
    scraped.ended += 1;
    segments.open.change(ref, ordinal, 0, true);
  };
  const point = (ref: number, at: Ms, value: SampleValue): void => {
    const info = index.get(ref);
    if (info === undefined) return;
    finish(ref, ordinalOf()); // ends its plain samples
    stamped.add(ref);
    if (!isInBounds(at, now())) return;
    const own = seriesOf(info.labels, null);
    index.abandoned.delete(own);
    index.assign(own, clock);
    segments.open.point(own, at, value, false);
    tracked.add(ref);
  };
  const followStarts = starts.follow({
    clock,
    most: () => seriesPerTarget(maxSeries(), index.countFor(maxSeries()), running.size),
    find,
    seriesOf,
    set: (ref, start) => write(ref, ordinalOf(), start),
    end: (ref) => finish(ref, ordinalOf()),
  });
  return {
    admit: (labels, isStamped) => {
      if (find(labels, clock) === null) added += 1;
      if (isStamped && find(labels, null) === null) added += 1;
      if (added === 0) return;
      const most = seriesPerTarget(maxSeries(), index.countFor(maxSeries()), running.size);
      if (index.onClock(clock).size + added <= most) return;
      store.onFull();
      throw new TooManySeries(most);
    },
    series: (labels, isReport) => {
      awaited.add(clock);
      return seriesOf(labels, clock, isReport);
    },
    commit: (at, scrape) => {
      added = 0;
      const ordinal = tick(at, scrape === null);
      tracked.end(scrape?.stale ?? null, at);
      if (scrape === null) return;
      followStarts(at, scrape.starts);
      for (const ref of scrape.stale) finish(ref, ordinal);
      const { refs, values } = scrape.changed;
      const { log } = segments.open;
      for (let i = 0; i < refs.length; i += 1) {
        const ref = refs[i] ?? 0;
        const value = values[i] ?? 0;
        if (typeof value === 'object') write(ref, ordinal, value);
        else {
          log.push(ref, ordinal, value);
          alive.setNumber(ref, value);
        }
      }
      for (const { ref, atMs, value } of scrape.stamped) point(ref, atMs, value);
      for (const { ref, exemplars } of scrape.exemplars) {
        const info = index.get(ref);
        if (info !== undefined) onExemplars(info.labels, exemplars, at);
      }
    },
    report: (refs, values) => {
      const ordinal = ordinalOf();
      refs.forEach((ref, i) => {
        const value = values[i] ?? 0;
        if (!Object.is(alive.get(ref), value)) write(ref, ordinal, value);
      });
    },
    end: (at) => {
      const ordinal = tick(at, false);
      tracked.end(null, at);
      for (const ref of index.onClock(clock)) {
        finish(ref, ordinal);
        index.abandoned.add(ref);
      }
      running.delete(clock);
    },
  };
};

export const createAppenders = (
  index: SeriesIndex,
  segments: Segments,
  {
    now,
    maxSeries,
    onFull = () => undefined,
    onExemplars = () => undefined,
    outOfOrderMs = () => 0,
  }: AppenderOptions,
): Appenders => {
  const scraped = new ScrapedSeries();
  const { alive, stamped, awaited, running } = scraped;
  let services = 0;
  const starts = new StartWriter(index, segments, now);

  const find = (labels: Labels, clock: number | null): number | null =>
    index.find(labels, clock)?.ref ?? null;
  const seriesOf = (labels: Labels, clock: number | null, report = false): number => {
    const known = index.find(labels, clock);
    if (known !== undefined) return known.ref;
    const info = index.create({ clock, report, labels });
    segments.announce(info);
    return info.ref;
  };

  const store = {
    index,
    segments,
    now,
    maxSeries,
    onFull,
    onExemplars,
    outOfOrderMs,
    find,
    seriesOf,
    starts,
    scraped,
  };

  const appender = (reserved = 0): Appender => {
    /** Identifies the writer, so that its series are counted. Negative: no target has such a clock. */
    const writer = (services -= 1);
    const most = (): number =>
      Math.max(
        reserved,
        seriesPerService(maxSeries(), index.countFor(maxSeries()), running.size, index.onClock(writer).size),
      );
    return createServiceAppender({ ...store, writer, most });
  };

  return {
    appender,
    scrapeAppender: (tracksTimestamps = false) => createScrapeAppender(store, tracksTimestamps),
    roll: () => {
      segments.begin(alive.copy());
      scraped.ended = 0;
    },
    isInUse: ({ ref, clock, report }) =>
      alive.has(ref) ||
      stamped.has(ref) ||
      (clock !== null && awaited.has(clock)) ||
      (report && clock !== null && running.has(clock)) ||
      segments.has(ref),
    get ended() {
      return scraped.ended;
    },
  };
};
