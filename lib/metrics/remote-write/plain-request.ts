import type { WrittenBefore, WrittenNumbers } from '#lib/metrics/tsdb/ordered-writes.ts';
import type { Task } from '#lib/model/task.ts';

import type { KnownSeries } from './known-series.ts';
import { InvalidLabels, readFields } from './write-request.ts';

/** Tags of `WriteRequest.timeseries`, `TimeSeries.labels` and `samples`, `Sample.value` and `timestamp`. */
const [SERIES, LABEL, SAMPLE, VALUE, AT] = [0x0a, 0x0a, 0x12, 0x09, 0x10];
/** Longer integers are beyond 2^53, or negative. */
const MAX_VARINT = 7;
const SERIES_PER_STEP = 1000;

/** Reads field by field, without an object for each: a server receives hundreds of thousands of them per second. */
class PlainReader implements WrittenNumbers {
  readonly series: WrittenBefore[] = [];
  readonly instants: number[] = [];
  readonly values: number[] = [];
  readonly stale = new Set<number>();
  readonly #body: Uint8Array;
  readonly #view: DataView;
  readonly #known: KnownSeries;
  #at = 0;

  constructor(body: Uint8Array, known: KnownSeries) {
    this.#body = body;
    this.#view = new DataView(body.buffer, body.byteOffset, body.byteLength);
    this.#known = known;
  }

  get isAtEnd(): boolean {
    return this.#at === this.#body.length;
  }

  /** Reads up to so many series. @returns whether they have nothing but labels and numbers */
  read(count: number): boolean {
    const size = this.#body.length;
    for (let left = count; left > 0 && this.#at < size; left -= 1) {
      const end = this.#enter(SERIES, size);
      const series = end < 0 ? null : this.#labels(end);
      if (series === null) return false;
      while (this.#at < end) if (!this.#sample(series, end)) return false;
    }
    return true;
  }

  /** Reads the labels of a series; null: no sample follows them. */
  #labels(end: number): WrittenBefore | null {
    const from = this.#at;
    const expected = from + this.#known.nextLength;
    const next =
      expected < end && this.#body[expected] === SAMPLE ? this.#known.next(this.#view, from) : undefined;
    if (next !== undefined) {
      this.#at = expected;
      return next;
    }
    let to = from;
    while (to >= 0 && to < end && this.#body[to] === LABEL) this.#at = to = this.#enter(LABEL, end);
    if (to < 0 || to === end || this.#body[to] !== SAMPLE) return null;
    return this.#known.at(this.#view, from, to, () => readFields(this.#body.subarray(from, to)));
  }

  #sample(series: WrittenBefore, seriesEnd: number): boolean {
    const view = this.#view;
    const end = this.#enter(SAMPLE, seriesEnd);
    let value = 0; // zeros are left out
    if (this.#at < end - 8 && this.#body[this.#at] === VALUE) {
      value = view.getFloat64(this.#at + 1, true);
      // The marker of an end is a NaN whose bits JavaScript doesn't preserve in a number.
      if (view.getInt32(this.#at + 5, true) === 0x7ff00000 && view.getInt32(this.#at + 1, true) === 2) {
        this.stale.add(this.values.length);
        value = 0;
      }
      this.#at += 9;
    }
    let at = 0;
    if (this.#at < end && this.#body[this.#at] === AT) {
      this.#at += 1;
      at = this.#varint(end);
    }
    if (this.#at !== end || at < 0) return false;
    const i = this.values.length; // V8 doesn't inline `push` where an array changes from integers to other values
    this.series[i] = series;
    this.instants[i] = at;
    this.values[i] = value;
    return true;
  }

  /** −1 if it is longer than allowed, or isn't complete. */
  #varint(end: number): number {
    const last = Math.min(end, this.#at + MAX_VARINT);
    let value = 0;
    for (let at = this.#at, factor = 1; at < last; at += 1, factor *= 0x80) {
      const byte = this.#body[at] ?? 0;
      value += (byte & 0x7f) * factor;
      if (byte >= 0x80) continue;
      this.#at = at + 1;
      return value;
    }
    return -1;
  }

  /** Enters a field. @returns its end; −1 if it has another tag, or ends after `end` */
  #enter(tag: number, end: number): number {
    if (this.#body[this.#at] !== tag) return -1;
    const low = this.#body[this.#at + 1] ?? 0x80;
    const high = low < 0x80 ? 0 : (this.#body[this.#at + 2] ?? 0x80);
    if (high < 0x80) {
      // Nearly all lengths have one or two bytes, and need no doubles.
      this.#at += low < 0x80 ? 2 : 3;
      const fieldEnd = this.#at + ((low & 0x7f) | (high << 7));
      return fieldEnd <= end ? fieldEnd : -1;
    }
    this.#at += 1;
    const length = this.#varint(end);
    return length >= 0 && this.#at + length <= end ? (this.#at + length) | 0 : -1;
  }
}

/**
 * Decodes a request of version 1.0 with nothing but labels and numbers, as nearly all are.
 * @returns null if it has anything else, or is malformed; the full decoder tells
 */
export function* decodePlainRequest(body: Uint8Array, known: KnownSeries): Task<WrittenNumbers | null> {
  const reader = new PlainReader(body, known);
  try {
    while (reader.read(SERIES_PER_STEP)) {
      if (reader.isAtEnd) return reader;
      yield;
    }
  } catch (cause) {
    if (!(cause instanceof InvalidLabels)) throw cause;
  }
  return null;
}
