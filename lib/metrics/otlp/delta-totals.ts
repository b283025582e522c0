import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { addExplicit, addExponential, addNumbers } from './delta-points.ts';
import type { Attribute, OtlpMetric, OtlpRequest } from './request.ts';

const DELTA: readonly unknown[] = [1, 'AGGREGATION_TEMPORALITY_DELTA'];
const CUMULATIVE = 2;
/** A stream without points for this long starts at zero again, as in Prometheus. */
const IDLE_MS: Ms = 300_000;

interface Point {
  readonly attributes: readonly Attribute[];
  readonly startTimeUnixNano: Ms;
  readonly timeUnixNano: Ms;
}

interface Points<P> {
  aggregationTemporality: number | string;
  dataPoints: P[];
}

const keyOf = (attributes: readonly Attribute[]): string =>
  JSON.stringify(attributes.toSorted((a, b) => (a.key < b.key ? -1 : 1)));

/** The totals of all streams with one type of points. */
class Streams<P extends Point> {
  /** The stream that has been idle for the longest time comes first. */
  readonly #totals = new Map<string, { readonly total: P; readonly seenAt: Ms }>();
  readonly #add: (total: P, delta: P) => P | null;

  /** @param add returns null if the stream must start again */
  constructor(add: (total: P, delta: P) => P | null) {
    this.#add = add;
  }

  forgetIdle(now: Ms): void {
    for (const [key, { seenAt }] of this.#totals) {
      if (now - seenAt <= IDLE_MS) return;
      this.#totals.delete(key);
    }
  }

  /** Replaces deltas by their totals. @param metric identifies the metric among those of all senders */
  convert(points: Points<P> | undefined, metric: () => string, now: Ms): void {
    if (points === undefined || !DELTA.includes(points.aggregationTemporality)) return;
    const prefix = metric();
    points.aggregationTemporality = CUMULATIVE;
    points.dataPoints = points.dataPoints.flatMap((delta) => {
      const key = prefix + keyOf(delta.attributes);
      const before = this.#totals.get(key)?.total;
      const total = before === undefined ? delta : this.#next(before, delta);
      this.#totals.delete(key);
      this.#totals.set(key, { total: total ?? before ?? delta, seenAt: now });
      return total === null ? [] : [total];
    });
  }

  /** @returns null for a delta that was sent again, or is from before the stream began */
  #next(total: P, delta: P): P | null {
    const { startTimeUnixNano, timeUnixNano } = total;
    if (delta.startTimeUnixNano < startTimeUnixNano || delta.timeUnixNano <= timeUnixNano) return null;
    const sum = this.#add(total, delta);
    return sum === null ? delta : { ...sum, startTimeUnixNano };
  }
}

/** Sums up metrics with delta temporality (`otlp-deltatocumulative`). The totals are only in memory. */
export class DeltaTotals {
  readonly #sums = new Streams(addNumbers);
  readonly #explicit = new Streams(addExplicit);
  readonly #exponential = new Streams(addExponential);

  /** Makes all metrics of a request cumulative, in place. */
  *convert(request: OtlpRequest, now: Ms): Task<void> {
    for (const streams of [this.#sums, this.#explicit, this.#exponential]) streams.forgetIdle(now);
    for (const { resource, scopeMetrics } of request.resourceMetrics)
      for (const { scope, metrics } of scopeMetrics) {
        const sender = [keyOf(resource.attributes), scope.name, scope.version, keyOf(scope.attributes)];
        for (const metric of metrics) {
          this.#convert(metric, sender, now);
          yield;
        }
      }
  }

  #convert(metric: OtlpMetric, sender: readonly string[], now: Ms): void {
    const key = (): string => JSON.stringify([...sender, metric.name, metric.unit, metric.sum?.isMonotonic]);
    this.#sums.convert(metric.sum, key, now);
    this.#explicit.convert(metric.histogram, key, now);
    this.#exponential.convert(metric.exponentialHistogram, key, now);
  }
}
