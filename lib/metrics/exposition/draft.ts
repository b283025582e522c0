import type { Exemplar } from '#lib/model/series/exemplar.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { readsStarts } from '#lib/model/series/features.ts';

import type { SampleLimits, SeriesSink } from './cache.ts';
import { fitted } from './histogram-settings.ts';
import type { HistogramSettings } from './histogram-settings.ts';
import { Rejected } from './text-key.ts';

/** A sample as a target exposes it. */
export interface ExposedSample {
  /** Identifies its series in all bodies of the target. */
  readonly key: string;
  /** Where it is in the body. */
  readonly at: number;
  readonly value: SampleValue;
  readonly stampMs: Ms | null;
  readonly exemplars: readonly Exemplar[];
  /** Called once for each new series. @throws Rejected */
  labels(): Labels;
}

/** A sample that was read, in the order of the body. */
export interface ReadSample {
  /** Null if the series is known by its local id. */
  readonly key: string | null;
  readonly local: number;
  readonly value: SampleValue;
  readonly stampMs: Ms | null;
}

/** The samples of a body that was read completely, before any of it takes effect. */
export interface ReadSamples {
  readonly samples: readonly ReadSample[];
  /** By the index of their sample. */
  readonly exemplars: ReadonlyMap<number, readonly Exemplar[]>;
  /** The labels of new series, by key; null: their samples are dropped. */
  readonly found: ReadonlyMap<string, Labels | null>;
  /** The local ids of known series, by key. */
  readonly keys: Map<string, number>;
}

/** The series of a target from earlier bodies. */
export interface KnownSeries {
  readonly keys: ReadonlyMap<string, number>;
  /** Whether the samples of a series don't count. */
  isDropped(local: number): boolean;
}

/** Whether a text has more bytes than a limit allows. Most are so short that they needn't be encoded. */
const isLonger = (text: string, limit: number): boolean =>
  limit > 0 && text.length * 3 > limit && Buffer.byteLength(text) > limit;

/** Finds a breach of the limits on labels. @param at where the series is in the body */
const checkLabels = (labels: Labels, limits: SampleLimits, at: number): void => {
  if (limits.labels + limits.labelNameBytes + limits.labelValueBytes === 0) return;
  const pairs = Object.entries(labels);
  if (limits.labels > 0 && pairs.length > limits.labels)
    throw new Rejected(`${pairs.length} labels, more than label_limit ${limits.labels}`, at);
  for (const [name, value] of pairs) {
    if (isLonger(name, limits.labelNameBytes))
      throw new Rejected(`a label name is longer than label_name_length_limit ${limits.labelNameBytes}`, at);
    if (isLonger(value, limits.labelValueBytes))
      throw new Rejected(
        `a label value is longer than label_value_length_limit ${limits.labelValueBytes}`,
        at,
      );
  }
};

/** Collects the samples of a body, and checks its new series. */
export class Draft implements ReadSamples {
  readonly samples: ReadSample[] = [];
  readonly exemplars = new Map<number, readonly Exemplar[]>();
  readonly found = new Map<string, Labels | null>();
  readonly keys = new Map<string, number>();
  /** Where each sample is in the body; null unless start timestamps are read. */
  readonly offsets: number[] | null = readsStarts() ? [] : null;
  readonly #known: KnownSeries;
  readonly #sink: SeriesSink;
  readonly #limits: SampleLimits;
  readonly #histograms: HistogramSettings;
  #scraped = 0;
  #dropped = 0;
  /** Samples without a timestamp of a series that the body already has. They don't count for the limit. */
  #repeated = 0;
  /** Where the body exceeds the limit. The rest is only counted. */
  #excessAt: number | null = null;

  constructor(known: KnownSeries, sink: SeriesSink, limits: SampleLimits, histograms: HistogramSettings) {
    this.#known = known;
    this.#sink = sink;
    this.#limits = limits;
    this.#histograms = histograms;
  }

  /**
   * @param local the series' local id if the caller knows it, or −1
   * @returns the local id, −1 for a new series; null if the sample was only counted
   * @throws Rejected
   */
  add(sample: ExposedSample, given = -1): number | null {
    const { key, at } = sample;
    const local = given < 0 ? (this.#known.keys.get(key) ?? -1) : given;
    const stampMs = this.#sink.ignoresTimestamps === true ? null : sample.stampMs;
    const { samples: most } = this.#limits;
    let isDropped = false;
    const isRepeated = most > 0 && stampMs === null && (this.found.has(key) || this.keys.has(key));
    if (local < 0) {
      let labels = this.found.get(key);
      if (labels === undefined) {
        labels = this.#admitted(sample.labels(), at, stampMs !== null);
        if (this.#excessAt === null) this.found.set(key, labels);
      }
      isDropped = labels === null;
    } else {
      if (stampMs !== null && !this.keys.has(key)) this.#admitted(sample.labels(), at, true);
      isDropped = this.#known.isDropped(local);
    }
    this.#scraped += 1;
    if (isDropped) this.#dropped += 1;
    else if (isRepeated) this.#repeated += 1;
    if (most > 0 && this.#scraped - this.#dropped - this.#repeated > most) this.#excessAt ??= at;
    if (this.#excessAt !== null) return null;
    if (sample.exemplars.length > 0 && !isDropped) this.exemplars.set(this.samples.length, sample.exemplars);
    const value =
      typeof sample.value === 'number' ? sample.value : fitted(sample.value, this.#histograms, at);
    this.samples.push({ key: local < 0 ? key : null, local, value, stampMs });
    this.offsets?.push(at);
    if (local >= 0) this.keys.set(key, local);
    return local;
  }

  /** Call it at the end of the body. @throws Rejected if it has too many samples */
  finish(): this {
    const [scraped, kept] = [this.#scraped, this.#scraped - this.#dropped];
    if (this.#excessAt !== null)
      throw new Rejected(
        `more than sample_limit ${this.#limits.samples} samples, ${kept} in total`,
        this.#excessAt,
        { scraped, kept },
      );
    return this;
  }

  /** The labels under which a series is stored; null: its samples are dropped. */
  #admitted(labels: Labels, at: number, isStamped: boolean): Labels | null {
    const stored = this.#sink.relabel === undefined ? labels : this.#sink.relabel(labels);
    if (stored === null) return null;
    checkLabels(stored, this.#limits, at);
    if (this.#excessAt === null) this.#sink.admit?.(stored, isStamped);
    return stored;
  }
}
