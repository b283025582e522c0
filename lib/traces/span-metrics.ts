import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import { DurationHistogram } from './duration-histogram.ts';
import { samplingWeight } from './sampling-weight.ts';
import { ServiceGraph } from './service-graph.ts';
import { isFailed } from './span.ts';
import type { Span } from './span.ts';

type Value = SeriesBatch['values'][number];

/** The series of an operation, or of a call between two services. */
export interface MetricGroup {
  /** When something was counted last. */
  countedAt: Ms;
  /** Whether its series exist already. */
  isKnown: boolean;
  values(): readonly Value[];
}

/** An operation with one status. */
class OperationMetrics implements MetricGroup {
  countedAt = 0;
  isKnown = false;
  readonly #labels: Labels;
  #calls = 0;
  readonly #durations = new DurationHistogram();
  constructor(labels: Labels) {
    this.#labels = labels;
  }
  add(durationNs: number | null, weight: number, now: Ms): void {
    this.countedAt = now;
    this.#calls += weight;
    if (durationNs !== null) this.#durations.add(durationNs, weight);
  }
  values(): readonly Value[] {
    return [
      { labels: { __name__: 'traces_spanmetrics_calls_total', ...this.#labels }, value: this.#calls },
      {
        labels: { __name__: 'traces_spanmetrics_latency', ...this.#labels },
        value: Number.NaN,
        histogram: this.#durations.native(),
      },
    ];
  }
}

/** Beyond it, operations are counted together, and so are new services: some senders put ids into names. */
const MAX_OPERATIONS = 3000;
const OTHER = 'other operations';
const OTHER_SERVICES = 'other services';
/** Series end when nothing was counted for this time. */
const IDLE_MS: Ms = 900_000;

/**
 * Counts spans by service, operation, kind and status, and calls between services, as Tempo's metrics generator does (Grafana
 * Tempo documentation, "Span metrics" and "Service graphs").
 */
export class SpanMetrics {
  /** By service, then kind and status, then name. */
  #operations = new Map<string, Map<string, Map<string, OperationMetrics>>>();
  #count = 0;
  readonly #graph = new ServiceGraph();
  #collectedAt: Ms;
  constructor(now: Ms) {
    this.#collectedAt = now;
  }

  add(spans: readonly Span[], now: Ms): void {
    for (const span of spans) {
      const weight = samplingWeight(span.traceState);
      const failed = isFailed(span);
      this.#operationOf(span, failed).add(span.durationNs, weight, now);
      this.#graph.add(span, failed, weight, now);
    }
  }
  #operationOf({ source, kind, status, name }: Span, failed: boolean): OperationMetrics {
    const isFull = this.#count >= MAX_OPERATIONS;
    const service = isFull && !this.#operations.has(source.service) ? OTHER_SERVICES : source.service;
    const state = failed ? 'error' : status;
    const kinds = this.#operations.get(service) ?? new Map<string, Map<string, OperationMetrics>>();
    this.#operations.set(service, kinds);
    const group = `${kind} ${state}`;
    const names = kinds.get(group) ?? new Map<string, OperationMetrics>();
    kinds.set(group, names);
    const shown = names.has(name) || !isFull ? name : OTHER;
    const known = names.get(shown);
    if (known !== undefined) return known;
    const added = new OperationMetrics({
      service,
      span_name: shown,
      span_kind: `SPAN_KIND_${kind.toUpperCase()}`,
      status_code: `STATUS_CODE_${state.toUpperCase()}`,
    });
    names.set(shown, added);
    this.#count += 1;
    return added;
  }

  /** Whether there is anything to collect. */
  get isEmpty(): boolean {
    return this.#count === 0 && this.#graph.isEmpty;
  }

  /**
   * The current values of all series. New ones begin with 0 at the last collection, so that rates include their first
   * spans.
   */
  collect(now: Ms): SeriesBatch[] {
    const [first, values, stale]: [Value[], Value[], Labels[]] = [[], [], []];
    const visit = (group: MetricGroup): boolean => {
      const current = group.values();
      if (now - group.countedAt > IDLE_MS) {
        stale.push(...current.map(({ labels }) => labels));
        return false;
      }
      values.push(...current);
      if (!group.isKnown) first.push(...current.map(zeroOf));
      group.isKnown = true;
      return true;
    };
    for (const [service, kinds] of this.#operations) {
      for (const [group, names] of kinds) {
        for (const [name, operation] of names)
          if (!visit(operation)) {
            names.delete(name);
            this.#count -= 1;
          }
        if (names.size === 0) kinds.delete(group);
      }
      if (kinds.size === 0) this.#operations.delete(service);
    }
    this.#graph.collect(now, visit);
    const before = Math.min(this.#collectedAt, now - 1);
    this.#collectedAt = now;
    return [
      { at: before, values: first, stale: [] },
      { at: now, values, stale },
    ];
  }
}

const EMPTY = new DurationHistogram().native();
const zeroOf = ({ labels, histogram }: Value): Value =>
  histogram === undefined ? { labels, value: 0 } : { labels, value: Number.NaN, histogram: EMPTY };
