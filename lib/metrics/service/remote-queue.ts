import { z } from 'zod';

import { compileRelabel } from '#lib/discovery/relabel/relabel.ts';
import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import { hasFeature } from '#lib/model/series/features.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample, SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

import type { RemoteWriteConfig } from '../config/remote.ts';
import type { Destination } from './remote-destination.ts';
import type { Samples } from './samples.ts';
import type { Found, SelectedSeries } from './selection.ts';

const positionSchema = z.object({
  /** Samples up to this time have been sent, except late ones. */
  until: z.number(),
  /** Late samples in the journal up to this record have been sent. */
  record: z.number(),
  /** The time of the oldest late sample that hasn't been sent. */
  late: z.number().nullable(),
  /** The last samples that were refused for good. */
  loss: z.object({ at: z.number(), error: z.string() }).optional(),
});

/** What a destination has. Nothing is copied: the rest is read from the store when it is sent. */
export type Position = z.infer<typeof positionSchema>;

export const parsePosition = (text: string): Position | null => {
  const parsed = positionSchema.safeParse(JSON.parse(text));
  return parsed.success ? parsed.data : null;
};

/**
 * Most series have one sample in such a span. Servers accept their newest sample twice, so a span can be sent again
 * after a crash.
 */
const MIN_SPAN_MS: Ms = 10_000;
const MAX_SPAN_MS: Ms = 5 * 60_000;
/** Each span reads all series, so spans are longer when there is much to send. */
const SPANS = 60;

interface Range {
  readonly from: Ms;
  readonly to: Ms;
}
/** Time ranges by series reference. */
type Ranges = Map<number, Range>;

const extend = (ranges: Ranges, ref: number, { from, to }: Range): void => {
  const known = ranges.get(ref);
  ranges.set(ref, { from: Math.min(known?.from ?? from, from), to: Math.max(known?.to ?? to, to) });
};
const includes = (ranges: Ranges, { infos }: SelectedSeries, at: Ms): boolean =>
  ranges.size > 0 &&
  infos.some(({ ref }) => {
    const range = ranges.get(ref);
    return range !== undefined && at >= range.from && at <= range.to;
  });
const startOf = (ranges: Iterable<Range>): Ms => {
  let start = Number.POSITIVE_INFINITY;
  for (const { from } of ranges) start = Math.min(start, from);
  return start;
};

export interface QueueOptions {
  readonly config: RemoteWriteConfig;
  readonly destination: Destination;
  readonly samples: Pick<Samples, 'selection' | 'addedSince' | 'records'>;
  readonly scheduler: Scheduler;
  /** What is added to a series; null: another replica sends it. */
  readonly externalLabels: (series: Labels) => Labels | null;
  readonly metadata: () => Promise<readonly MetricMetadata[]>;
  /** The oldest time of which samples are kept. */
  readonly oldest: () => Ms;
  /** Called when samples were deleted before the destination had them. */
  readonly onGap: (from: Ms, to: Ms) => void;
  readonly start: Position;
}

/**
 * The samples that one destination doesn't have yet. They are sent in the order of their timestamps, span by span. A
 * sample is late if it belongs in a span but was added after the queue had begun to send it. Late samples are sent
 * before the next span.
 *
 * Within a span, the samples of a series are in one request, and several requests run at the same time.
 */
export const createRemoteQueue = (options: QueueOptions) => {
  const { config, destination, samples, scheduler, start } = options;
  const relabel = compileRelabel(config.relabel);
  let { record } = start;
  // Late samples are found again in the journal. If a block has replaced it, everything since the first one is sent.
  let until =
    start.late !== null && record + 1 < samples.records().first
      ? Math.min(start.until, start.late - 1)
      : start.until;
  /** The end of the span that is being sent, or of the last one. */
  let end = until;
  let late: Ranges = new Map();
  /** The late samples that are being sent. */
  let sending: Ranges = new Map();
  let shards = config.minShards;
  let dropped = 0;

  const oldestAt = (now: Ms): Ms =>
    Math.max(options.oldest(), config.maxAgeMs === null ? 0 : now - config.maxAgeMs);
  const readAdded = samples.addedSince(record);
  /** Finds late samples among those that were added. */
  const follow = (): void => {
    for (const { ref, at } of readAdded())
      if (at <= end) {
        if (at < oldestAt(end)) dropped += 1;
        else extend(late, ref, { from: at, to: at });
      }
  };

  const sendsStarts = (): boolean => hasFeature('st-storage') && destination.version() === 2;
  type IsWanted = (series: SelectedSeries, at: Ms) => boolean;
  const converted = (series: SelectedSeries, isWanted: IsWanted): SeriesPoints | null => {
    const added = options.externalLabels(series.labels);
    const labels = added && relabel({ ...added, ...series.labels });
    if (labels === null) return null;
    follow();
    const wanted: Sample[] = [];
    for (const sample of series.samples)
      if (isWanted(series, sample.at) && !includes(late, series, sample.at))
        wanted.push(series.startOf === undefined ? sample : { ...sample, start: series.startOf(sample.at) });
    return wanted.length === 0 ? null : { labels, samples: wanted };
  };
  /** The next batch of a span. Empty at its end. */
  function* take(found: Found, isWanted: IsWanted): Task<SeriesPoints[]> {
    const batch: SeriesPoints[] = [];
    let size = 0;
    while (size < config.batchSamples) {
      const { done, value } = found.next();
      if (done === true) return batch;
      const series = value === null ? null : converted(value, isWanted);
      if (series !== null) {
        batch.push(series);
        size += series.samples.length;
      }
      yield;
    }
    return batch;
  }
  /** @returns whether everything was accepted or refused before the signal aborted */
  const sendAll = async (found: Found, isWanted: IsWanted, signal: AbortSignal): Promise<boolean> => {
    const running = new Set<Promise<boolean>>();
    const metadata =
      config.metadataMs !== null && destination.version() === 2 ? await options.metadata() : [];
    let isComplete = true;
    for (;;) {
      const batch = await scheduler.run('query', take(found, isWanted));
      if (batch.length === 0 || signal.aborted) break;
      const request = destination.send(batch, metadata, signal).then((isSettled) => {
        running.delete(request);
        isComplete &&= isSettled;
        return isSettled;
      });
      running.add(request);
      if (running.size >= shards) await Promise.race(running);
    }
    await Promise.all(running);
    return isComplete && !signal.aborted;
  };

  /** Reads ranges of a similar age together. Otherwise one very old sample would make it read long ranges of all. */
  function* lateSeries(): Found {
    const byAge = Map.groupBy(sending, ([, { from }]) =>
      Math.ceil(Math.log2(Math.max(1, (end - from) / MAX_SPAN_MS))),
    );
    for (const group of byAge.values()) {
      const ranges = new Map(group);
      const to = ranges.values().reduce((last, range) => Math.max(last, range.to), 0);
      yield* samples.selection.referenced(ranges, startOf(ranges.values()), to, sendsStarts());
    }
  }

  return {
    position: (): Position => {
      const first = Math.min(startOf(late.values()), startOf(sending.values()));
      return { until, record, late: Number.isFinite(first) ? first : null };
    },
    shards: (): number => shards,
    /** Samples that were too old when they were added. */
    dropped: (): number => dropped,
    /** Must be called regularly while `advance` waits for the destination. */
    follow,
    /**
     * Sends late samples and the next span.
     * @param settled no scraped sample before it is still being added
     * @returns whether there is more to send
     */
    advance: async (settled: Ms, signal: AbortSignal): Promise<boolean> => {
      follow();
      const oldest = oldestAt(settled);
      if (until < oldest) {
        options.onGap(until, oldest);
        until = oldest;
        late = new Map();
        sending = new Map();
      }
      const from = until;
      const spanMs = Math.min(MAX_SPAN_MS, Math.max(MIN_SPAN_MS, (settled - from) / SPANS));
      const to = Math.max(from, Math.min(settled, from + spanMs));
      // Everything that is added from here on is in a later record, and late if it belongs in this span.
      const { last } = samples.records();
      for (const [ref, range] of late) extend(sending, ref, range);
      late = new Map();
      end = to;
      const isSent =
        (sending.size === 0 ||
          (await sendAll(lateSeries(), (series, at) => includes(sending, series, at), signal))) &&
        (to === from ||
          (await sendAll(
            samples.selection.select([], from, to, null, sendsStarts()),
            (_series, at) => at > from && at <= to,
            signal,
          )));
      if (!isSent) return false;
      sending = new Map();
      [until, record] = [to, last];
      const isBehind = to < settled;
      shards = Math.max(config.minShards, Math.min(config.maxShards, isBehind ? shards * 2 : shards - 1));
      return isBehind;
    },
  };
};

export type RemoteQueue = ReturnType<typeof createRemoteQueue>;
