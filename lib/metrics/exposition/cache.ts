import type { Labels } from '#lib/model/series/labels.ts';
import type { ScrapeChanges } from '#lib/metrics/tsdb/appender.ts';
import type { Task } from '#lib/model/task.ts';

import { HistogramJoiner } from './classic-histogram.ts';
import { Draft } from './draft.ts';
import { KeptBody } from './kept-body.ts';
import { LineReader } from './line-reader.ts';
import type { TextFormat } from './line-reader.ts';
import { textMetadata } from './metadata.ts';
import type { MetricMetadata } from './metadata.ts';
import { familyMetadata, readFamilies } from './protobuf.ts';
import type { HistogramSettings } from './histogram-settings.ts';
import { CLASSIC_HISTOGRAMS } from './settings.ts';
import { SeriesTable } from './series-table.ts';
import { startsBySeries, startsIn } from './starts.ts';
import { keysIn, Lines, readLines } from './text-body.ts';
import type { Held } from './text-body.ts';
import { deltaOf } from './text-delta.ts';
import { LF, Rejected } from './text-key.ts';
import type { SampleCounts } from './text-key.ts';

/** The families of formats that can be read. `text` is Prometheus text 0.0.4 and 1.0.0. */
export type ExpositionFormat = TextFormat | 'protobuf';

/** Registers new series. Called once per key, not once per sample. */
export interface SeriesSink {
  /** @returns the labels under which a series is added; null: its samples are dropped */
  relabel?(labels: Labels): Labels | null;
  /**
   * Called for each new key before any series of the body is added. If it throws, the body is discarded.
   * @param labels after relabeling
   * @param isStamped whether its first sample has a timestamp
   */
  admit?(labels: Labels, isStamped: boolean): void;
  /** @returns the series' reference; keys with the same labels share one reference */
  add(labels: Labels): number;
  /** Whether samples get the time of the scrape even if they have their own. */
  readonly ignoresTimestamps?: boolean;
}

/** They apply to what is left after relabeling, like in Prometheus. */
export interface SampleLimits {
  /** 0 means no limit, for all fields. */
  readonly samples: number;
  /** Includes the name of the metric and the labels of the target. */
  readonly labels: number;
  readonly labelNameBytes: number;
  readonly labelValueBytes: number;
}

export interface ParseIssue {
  /** Null if the body isn't a text. */
  readonly line: number | null;
  /** In a body that isn't a text, the offset. */
  readonly column: number;
  /** Never quotes the body, which may repeat our own credentials. */
  readonly what: string;
}

export interface AcceptedScrape extends ScrapeChanges, SampleCounts {
  readonly ok: true;
  readonly added: number;
}

/** Its samples are only counted if the body was read to its end, because it has too many. */
export interface RejectedScrape extends SampleCounts {
  readonly ok: false;
  readonly issue: ParseIssue;
}

const PIECE_SAMPLES = 500;

const issueOf = (body: Uint8Array, rejected: Rejected, format: ExpositionFormat): ParseIssue => {
  if (format === 'protobuf') return { line: null, column: rejected.at, what: rejected.message };
  let line = 1;
  let start = 0;
  const at = Math.min(rejected.at, body.length);
  for (let i = 0; i < at; i += 1)
    if (body[i] === LF) {
      line += 1;
      start = i + 1;
    }
  return { line, column: at - start + 1, what: rejected.message };
};

/** The metadata in an accepted body. */
export const metadataIn = (body: Uint8Array, format: ExpositionFormat): MetricMetadata[] =>
  format === 'protobuf' ? familyMetadata(body) : textMetadata(body);

/** Reads a text whose classic histograms are converted. */
function* readJoined(body: Uint8Array, format: TextFormat, keepsClassic: boolean, draft: Draft): Task<void> {
  const reader = new LineReader(body, format);
  const joiner = new HistogramJoiner(keepsClassic, (sample) => draft.add(sample));
  let samples = 0;
  while (reader.hasMore)
    if (reader.read()) {
      if ((samples += 1) % PIECE_SAMPLES === 0) yield;
      joiner.add(reader, reader.family);
    }
  joiner.end();
}

/**
 * Reads the responses of one target incrementally. In texts, parts that equal the previous body are skipped, and a
 * changed value only costs parsing one number. The whole body is parsed only if lines, their order or comments
 * changed. Both ways return the same result for every sequence of bodies.
 */
export const createExpositionCache = (
  sink: SeriesSink,
  limits: SampleLimits,
  histograms: HistogramSettings = CLASSIC_HISTOGRAMS,
) => {
  const series = new SeriesTable(sink);
  /** The last accepted body. `held` has its lines if the next one can be compared with it. */
  const last = new KeptBody();
  let lastFormat: ExpositionFormat | null = null;
  let held: Held | null = null;

  /**
   * Reads a body that only has other values than the last one, as most have; null: it needs `scrape`. The result is
   * valid until any cache reads another body.
   */
  const update = (body: Uint8Array, format: ExpositionFormat): AcceptedScrape | null => {
    const before = held;
    if (before === null || before.format !== format) return null;
    const delta = deltaOf(before, body, series.values);
    if (delta === null) return null;
    const { lengths } = delta;
    for (let i = 0; i < lengths.length; i += 2) before.lines.length[lengths[i] ?? 0] = lengths[i + 1] ?? 0;
    last.replace(body);
    const { samples, kept } = before;
    return {
      ok: true,
      changed: series.update(delta),
      stamped: [],
      exemplars: series.exemplarsOf(delta.exemplars),
      stale: [],
      scraped: samples,
      kept,
      added: 0,
    };
  };

  const heldKeys = (): ReadonlyMap<string, number> => (held === null ? new Map() : keysIn(held));

  function* read(body: Uint8Array, format: ExpositionFormat): Task<AcceptedScrape> {
    const draft = new Draft(series, sink, limits, histograms);
    let lines = new Lines();
    if (format === 'protobuf') yield* readFamilies(body, histograms, draft);
    else if (histograms.convertsClassic) yield* readJoined(body, format, histograms.keepsClassic, draft);
    else lines = yield* readLines(body, format, held?.format === format ? held : null, draft);
    draft.finish();
    const starts = draft.offsets === null ? null : yield* startsIn(body, format);
    let accepted = yield* series.accept(draft, lines);
    if (starts !== null) accepted = { ...accepted, starts: startsBySeries(starts, draft, series) };
    const { kept } = accepted;
    held =
      format === 'protobuf' || histograms.convertsClassic
        ? null
        : { body: last, format, lines, samples: draft.samples.length, kept };
    last.replace(body);
    lastFormat = format;
    if (held !== null) series.forgetKeys(heldKeys);
    return accepted;
  }

  return {
    /** A copy of the last accepted body. */
    body: (): Uint8Array | null => (lastFormat === null ? null : Buffer.from(last.bytes)),
    /** The metadata in the last accepted body. */
    metadata: (): MetricMetadata[] => (lastFormat === null ? [] : metadataIn(last.bytes, lastFormat)),
    update,
    /**
     * Run the task to its end before scraping the next body. A rejected body changes nothing: the next valid one is
     * compared with the last valid one.
     */
    *scrape(body: Uint8Array, format: ExpositionFormat = 'text'): Task<AcceptedScrape | RejectedScrape> {
      const updated = update(body, format);
      if (updated !== null) return updated;
      try {
        return yield* read(body, format);
      } catch (cause) {
        if (cause instanceof Rejected)
          return { ok: false, issue: issueOf(body, cause, format), ...cause.counts };
        throw cause;
      }
    },
  };
};
