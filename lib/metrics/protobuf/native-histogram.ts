import type { BinaryReader, WireType } from '@bufbuild/protobuf/wire';

import { CUSTOM_SCHEMA, MAX_SCHEMA, MIN_SCHEMA, reduceResolution } from '#lib/model/series/histogram.ts';
import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';

import { readCount, readList, readMessage } from './message.ts';

/** Clients may use finer schemas up to this one, which are reduced. */
const MAX_RESERVED_SCHEMA = 52;
/** The value of `reset_hint` for gauges. Resets of others are found by their counts, because samples may be missing. */
const GAUGE = 3;

/** A run of buckets: how many are left out before it, and how many it has. */
interface Span {
  offset: number;
  length: number;
}

/** One side of a histogram. Counts are integers, each as the difference to the one before, or floats. */
class Side {
  readonly spans: Span[] = [];
  readonly deltas: number[] = [];
  readonly floats: number[] = [];

  /** @throws RangeError if spans and counts don't belong together */
  buckets(): Buckets {
    const given = this.floats.length > 0 ? this.floats : this.deltas;
    const needed = this.spans.reduce((sum, { length }) => sum + length, 0);
    if (needed !== given.length)
      throw new RangeError(`the spans of a histogram need ${needed} buckets, not ${given.length}`);
    const indexes: number[] = [];
    const counts: number[] = [];
    let [index, next, count] = [0, 0, 0];
    for (const [i, { offset, length }] of this.spans.entries()) {
      if (i > 0 && offset < 0) throw new RangeError('the spans of a histogram overlap');
      index += offset;
      for (let left = length; left > 0; left -= 1) {
        const value = given[next] ?? 0;
        count = given === this.floats ? value : count + value;
        if (count < 0) throw new RangeError('a bucket of a histogram has a negative count');
        if (count !== 0) {
          indexes.push(index);
          counts.push(count);
        }
        index += 1;
        next += 1;
      }
    }
    return { indexes, counts };
  }
}

/** The parts of a native histogram, which have other field numbers in each message. */
export type HistogramPart =
  | 'count'
  | 'countFloat'
  | 'sum'
  | 'schema'
  | 'zeroThreshold'
  | 'zeroCount'
  | 'zeroCountFloat'
  | 'negativeSpans'
  | 'negativeDeltas'
  | 'negativeCounts'
  | 'positiveSpans'
  | 'positiveDeltas'
  | 'positiveCounts'
  | 'hint'
  | 'bounds';

/** Collects the fields of a native histogram (Prometheus specification, "Native histograms"). */
export class HistogramMessage {
  sum = 0;
  bounds: number[] = [];
  readonly #reader: BinaryReader;
  #count = 0;
  #countFloat = 0;
  #schema = 0;
  #zeroThreshold = 0;
  #zeroCount = 0;
  #zeroCountFloat = 0;
  #isGauge = false;
  readonly #positive = new Side();
  readonly #negative = new Side();

  constructor(reader: BinaryReader) {
    this.#reader = reader;
  }

  read(part: HistogramPart, type: WireType): void {
    const reader = this.#reader;
    const float = (): number => reader.double();
    const delta = (): number => Number(reader.sint64());
    switch (part) {
      case 'count':
        this.#count = readCount(reader);
        return;
      case 'countFloat':
        this.#countFloat = float();
        return;
      case 'sum':
        this.sum = float();
        return;
      case 'schema':
        this.#schema = reader.sint32();
        return;
      case 'zeroThreshold':
        this.#zeroThreshold = float();
        return;
      case 'zeroCount':
        this.#zeroCount = readCount(reader);
        return;
      case 'zeroCountFloat':
        this.#zeroCountFloat = float();
        return;
      case 'negativeSpans':
        this.#negative.spans.push(this.#span());
        return;
      case 'negativeDeltas':
        readList(reader, type, this.#negative.deltas, delta);
        return;
      case 'negativeCounts':
        readList(reader, type, this.#negative.floats, float);
        return;
      case 'positiveSpans':
        this.#positive.spans.push(this.#span());
        return;
      case 'positiveDeltas':
        readList(reader, type, this.#positive.deltas, delta);
        return;
      case 'positiveCounts':
        readList(reader, type, this.#positive.floats, float);
        return;
      case 'hint':
        this.#isGauge = reader.int32() === GAUGE;
        return;
      case 'bounds':
        readList(reader, type, this.bounds, float);
    }
  }

  /** The number of observations, whichever field has it. */
  get count(): number {
    return this.#countFloat > 0 ? this.#countFloat : this.#count;
  }

  /** Whether there are native buckets. Clients mark an empty native histogram by a span without buckets. */
  get isNative(): boolean {
    return (
      this.#positive.spans.length + this.#negative.spans.length > 0 ||
      this.#zeroThreshold > 0 ||
      this.#zeroCount > 0
    );
  }

  /** @throws RangeError if its parts contradict each other */
  toHistogram(isGauge = this.#isGauge): Histogram {
    const positive = this.#positive.buckets();
    const negative = this.#negative.buckets();
    const isFloat =
      this.#countFloat > 0 ||
      this.#zeroCountFloat > 0 ||
      this.#positive.floats.length + this.#negative.floats.length > 0;
    const histogram: Histogram = {
      schema: this.#schema,
      count: this.count,
      sum: this.sum,
      zeroThreshold: this.#zeroThreshold,
      zeroCount: isFloat ? this.#zeroCountFloat : this.#zeroCount,
      positive,
      negative,
      bounds: this.#schema === CUSTOM_SCHEMA ? this.bounds : null,
      isGauge,
    };
    checkHistogram(histogram, isFloat);
    return reduceResolution(histogram, Math.min(this.#schema, MAX_SCHEMA));
  }

  #span(): Span {
    const span = { offset: 0, length: 0 };
    readMessage(this.#reader, (field) => {
      if (field === 1) span.offset = this.#reader.sint32();
      else if (field === 2) span.length = this.#reader.uint32();
      else return false;
      return true;
    });
    return span;
  }
}

/** @throws RangeError if a histogram couldn't have been observed */
const checkHistogram = (histogram: Histogram, isFloat: boolean): void => {
  const { schema, count, sum, zeroThreshold, zeroCount, positive, negative, bounds } = histogram;
  if (schema !== CUSTOM_SCHEMA && (schema < MIN_SCHEMA || schema > MAX_RESERVED_SCHEMA))
    throw new RangeError(`a histogram has the unknown schema ${schema}`);
  if (count < 0 || zeroCount < 0) throw new RangeError('a histogram has a negative count');
  if (bounds !== null) {
    if (
      bounds.some(
        (bound, i) => !(i === 0 ? bound < Infinity : bound > (bounds[i - 1] ?? 0)) || bound === Infinity,
      )
    )
      throw new RangeError('the custom bounds of a histogram don’t ascend');
    const [first = 0, last = 0] = [positive.indexes[0], positive.indexes.at(-1)];
    if (first < 0 || last > bounds.length) throw new RangeError('a histogram has too few custom bounds');
    if (zeroThreshold !== 0 || zeroCount !== 0 || negative.indexes.length > 0)
      throw new RangeError('a histogram with custom buckets has other ones, too');
  }
  if (isFloat) return;
  const observed = [...positive.counts, ...negative.counts].reduce((total, each) => total + each, zeroCount);
  // Observations of NaN are in no bucket.
  if (Number.isNaN(sum) ? observed > count : observed !== count)
    throw new RangeError(`a histogram has ${count} observations, but ${observed} in its buckets`);
};
