import { identityText } from '#lib/model/clusters/node-identity.ts';

import { createScheduler } from '#lib/runtime/scheduler.ts';

import { clockBounds } from '../clock-offsets.ts';
import { compareTraces } from '../comparison.ts';
import type { ComparedStep } from '../comparison.ts';
import type { Party, VerdictOptions } from '../failed-hop.ts';
import { traceVerdict } from '../failed-hop.ts';
import { addressText, identityOfSpan } from '../span-identity.ts';
import { shortTraceId } from '../span.ts';
import type { SpanSource } from '../span.ts';
import { traceTree } from '../trace-tree.ts';
import type { TraceTree } from '../trace-tree.ts';
import { analyseTrace, findInTrace, spanDetail, traceOverview, traceRows } from '../trace-view.ts';
import type { AnalysedTrace, ClockChoice, SpanDetail, TraceOverview, TraceRow } from '../trace-view.ts';
import type { TracesService } from './traces-service.ts';

/** A trace compared with others. */
export interface TraceComparison {
  /** How many others there are. */
  readonly others: number;
  readonly steps: readonly ComparedStep[];
}

/** The hop to which the errors of most requests point. */
export interface WorstHop {
  readonly caller: Party | null;
  readonly callee: Party;
  /** How many requests that are. */
  readonly failed: number;
}

/**
 * Views of single traces for their pages. All return null if the trace isn't known. They take as long as reading the
 * trace, which may be large; nothing is interrupted by their signals.
 */
export interface TraceViews {
  /**
   * @param away nodes that were down or suspect at that time; null: nothing is known about them, and the trace is read
   *   again, because it may have more spans by now
   */
  overview(
    traceId: string,
    away: readonly string[] | null,
    signal?: AbortSignal,
  ): Promise<TraceOverview | null>;
  /** Some rows, and how many spans the trace had when they were read. */
  rows(
    traceId: string,
    ranges: readonly (readonly [first: number, last: number])[],
    clock: ClockChoice,
    signal?: AbortSignal,
  ): Promise<{ readonly version: number; readonly rows: readonly TraceRow[] } | null>;
  span(traceId: string, span: string, clock: ClockChoice, signal?: AbortSignal): Promise<SpanDetail | null>;
  find(
    traceId: string,
    text: string,
    signal?: AbortSignal,
  ): Promise<{ readonly rows: readonly number[]; readonly count: number } | null>;
  /** @param other null: the median of traces that began in the same way, at about the same time */
  comparison(traceId: string, other: string | null, signal?: AbortSignal): Promise<TraceComparison | null>;
  /** Null: they have no errors. */
  worstHop(traceIds: readonly string[]): Promise<WorstHop | null>;
}

/** Large traces take long to read, so the last ones are kept while their pages are open. */
const KEPT_TRACES = 4;
const KEPT_MS = 120_000;
/** Reading a growing trace again takes at most a tenth of the time. */
const REREAD_FACTOR = 10;
const SIMILAR_TRACES = 20;
const SIMILAR_WITHIN_MS = 600_000;
/** Larger traces aren't compared. */
const MAX_COMPARED_SPANS = 20_000;
const MAX_FOUND = 1000;

interface Kept {
  /** Also while it is being read, so that nobody reads it twice. */
  readonly trace: Promise<AnalysedTrace | null>;
  /** Until then, it isn't read again. */
  freshUntil: number;
}

/**
 * Names the nodes of spans: monitored ones by their id, others as they name themselves, or as their callers address
 * them.
 */
const named = ({ nodeOf, nodeAt }: VerdictOptions): VerdictOptions => {
  const bySource = new WeakMap<SpanSource, { readonly name: string | null }>();
  return {
    nodeOf: (span) => {
      const node = nodeOf(span);
      if (node !== null) return node;
      if (span.zipkin !== null) return identityText(identityOfSpan(span)); // its address differs within a source
      const known = bySource.get(span.source) ?? { name: identityText(identityOfSpan(span)) };
      bySource.set(span.source, known);
      return known.name;
    },
    nodeAt: (address, port) => nodeAt?.(address, port) ?? addressText(address, port),
  };
};

/** @param nodes finds the monitored node of a span or an address */
export const createTraceViews = (traces: TracesService, nodes: VerdictOptions): TraceViews => {
  const options = named(nodes);
  const scheduler = createScheduler({ mono: () => performance.now() });
  const kept = new Map<string, Kept>();
  let timer: NodeJS.Timeout | undefined;
  const keep = (id: string, entry: Kept): void => {
    kept.delete(id);
    kept.set(id, entry);
    for (const oldest of kept.keys()) if (kept.size > KEPT_TRACES) kept.delete(oldest);
    clearTimeout(timer);
    timer = setTimeout(() => kept.clear(), KEPT_MS).unref();
  };

  /** Traces with the same first operation, as the trace is or after it. */
  const similarTo = async ({ received }: AnalysedTrace): Promise<TraceTree[]> => {
    const root = received.spans.find(({ parentId }) => parentId === null);
    if (root === undefined || received.spans.length > MAX_COMPARED_SPANS) return [];
    const at = received.originUs / 1000;
    const found = await traces.search({
      from: at - SIMILAR_WITHIN_MS,
      to: at + SIMILAR_WITHIN_MS,
      service: root.source.service,
      name: root.name,
      limit: SIMILAR_TRACES + 1,
    });
    const others = found.traces.filter(
      ({ traceId, spans }) =>
        shortTraceId(traceId) !== shortTraceId(received.id) && spans <= MAX_COMPARED_SPANS,
    );
    return Promise.all(others.map(async ({ traceId }) => traceTree(await traces.trace(traceId))));
  };

  const analyse = async (traceId: string): Promise<AnalysedTrace | null> => {
    const records = await traces.trace(traceId);
    if (records.length === 0) return null;
    const alone = await scheduler.run('query', analyseTrace(records, options));
    const bounds = (await similarTo(alone)).flatMap((tree) => clockBounds(tree, options.nodeOf));
    return bounds.length === 0 ? alone : scheduler.run('query', analyseTrace(records, options, bounds));
  };
  /** @param isCurrent whether spans that arrived since the last time matter */
  const read = async (traceId: string, isCurrent: boolean): Promise<AnalysedTrace | null> => {
    const id = shortTraceId(traceId);
    const known = kept.get(id);
    if (known !== undefined && !(isCurrent && performance.now() > known.freshUntil)) {
      keep(id, known);
      return known.trace;
    }
    const begin = performance.now();
    const entry: Kept = { trace: analyse(traceId), freshUntil: Infinity };
    keep(id, entry);
    try {
      const trace = await entry.trace;
      if (trace === null) kept.delete(id);
      return trace;
    } catch (cause) {
      kept.delete(id);
      throw cause;
    } finally {
      entry.freshUntil = begin + REREAD_FACTOR * (performance.now() - begin);
    }
  };

  return {
    overview: async (traceId, away) => {
      const trace = await read(traceId, away === null);
      const gone = new Set(away);
      return trace === null
        ? null
        : scheduler.run('query', traceOverview(trace, { ...options, isAway: (node) => gone.has(node) }));
    },
    rows: async (traceId, ranges, clock) => {
      const trace = await read(traceId, false);
      return trace === null
        ? null
        : { version: trace.version, rows: traceRows(trace, options, ranges, clock) };
    },
    span: async (traceId, span, clock) => {
      const trace = await read(traceId, false);
      return trace === null ? null : spanDetail(trace, options, span, clock);
    },
    find: async (traceId, text) => {
      const trace = await read(traceId, false);
      return trace === null ? null : findInTrace(trace, options, text, MAX_FOUND);
    },
    comparison: async (traceId, other) => {
      const trace = await read(traceId, false);
      if (trace === null) return null;
      if (other === null) {
        const others = await similarTo(trace);
        return { others: others.length, steps: compareTraces(trace.corrected, others) };
      }
      const records = await traces.trace(other);
      return records.length === 0
        ? null
        : { others: 1, steps: compareTraces(trace.corrected, [traceTree(records)]) };
    },
    worstHop: async (traceIds) => {
      const hops = new Map<string, { hop: Omit<WorstHop, 'failed'>; failed: number }>();
      for (const traceId of traceIds) {
        const { outcome, hops: suspects } = traceVerdict(traceTree(await traces.trace(traceId)), options);
        // Of a request that succeeded, only the failed calls count, not what took the time.
        const hop = outcome === 'failed' ? suspects[0] : suspects.find(({ problem }) => problem !== 'slow');
        if (hop === undefined) continue;
        const key = JSON.stringify(hop.callee);
        const { caller, callee } = hop;
        hops.set(key, { hop: { caller, callee }, failed: (hops.get(key)?.failed ?? 0) + 1 });
      }
      const [worst] = [...hops.values()].sort((a, b) => b.failed - a.failed);
      return worst === undefined ? null : { ...worst.hop, failed: worst.failed };
    },
  };
};
