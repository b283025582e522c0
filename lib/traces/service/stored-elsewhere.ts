import { z } from 'zod';

import type { TraceStore } from '#lib/config/config.ts';
import type { StoreReader, UnreadStore } from '#lib/runtime/network/store-reader.ts';

import { decodeSpans } from '../decode.ts';
import { parseJaegerTraces } from '../jaeger/json.ts';
import type { Span } from '../span.ts';
import { outlineOf } from '../span-outline.ts';
import { joined, matches, summaryOf } from '../trace-search.ts';
import type { FoundTraces, NodeOf, TraceQuery } from '../trace-search.ts';
import { clickhouse } from './clickhouse.ts';
import { MAX_TRACES } from './store-api.ts';
import type { TraceStoreApi } from './store-api.ts';
import type { TracesService } from './traces-service.ts';

/** Jaeger only searches one service at a time. */
const MAX_SERVICES = 20;

const jsonIn = <T>(schema: z.ZodType<T>, body: Buffer | null): T | null =>
  body === null ? null : schema.parse(JSON.parse(body.toString()));

const TempoFoundSchema = z.object({ traces: z.array(z.object({ traceID: z.string() })).nullish() });
const TempoValuesSchema = z.object({ tagValues: z.array(z.string()).nullish() });
const JaegerNamesSchema = z.object({ data: z.array(z.string()).nullable() });

/** The conditions in TraceQL (Grafana Tempo documentation, "TraceQL"). */
const traceql = ({
  service,
  name,
  minDurationNs,
  maxDurationNs,
  isFailed,
  attributes = [],
}: TraceQuery): string => {
  const conditions = [
    ...(service === undefined ? [] : [`resource.service.name = ${JSON.stringify(service)}`]),
    ...(name === undefined ? [] : [`name = ${JSON.stringify(name)}`]),
    ...(minDurationNs === undefined ? [] : [`duration >= ${Math.floor(minDurationNs)}ns`]),
    ...(maxDurationNs === undefined ? [] : [`duration <= ${Math.ceil(maxDurationNs)}ns`]),
    ...(isFailed === true ? ['status = error'] : []),
    // Values may be numbers there, which differ from texts, so only the key is looked for.
    ...attributes.map(([key]) => `.${/^[\w.]+$/.test(key) ? key : JSON.stringify(key)} != nil`),
  ];
  return `{ ${conditions.join(' && ')} }`;
};

const tempo: TraceStoreApi = {
  trace: async (read, id) => {
    const body = await read(`/api/traces/${id}`, {}, { accept: 'application/protobuf' });
    return body === null ? [] : decodeSpans(body, 'otlp-protobuf').spans;
  },
  search: async (read, query) => {
    const found = jsonIn(
      TempoFoundSchema,
      await read('/api/search', {
        q: traceql(query),
        start: Math.floor(query.from / 1000),
        end: Math.ceil(query.to / 1000),
        limit: Math.min(MAX_TRACES, query.limit),
      }),
    );
    const traces: (readonly Span[])[] = [];
    for (const { traceID } of found?.traces ?? []) traces.push(await tempo.trace(read, traceID));
    return traces;
  },
  services: async (read) =>
    jsonIn(TempoValuesSchema, await read('/api/search/tag/service.name/values'))?.tagValues ?? [],
};

const jaeger: TraceStoreApi = {
  trace: async (read, id) => {
    const body = await read(`/api/traces/${id}`);
    return body === null ? [] : parseJaegerTraces(body.toString()).flat();
  },
  search: async (read, query) => {
    const { service, name, minDurationNs, maxDurationNs, isFailed, attributes = [] } = query;
    const services = service === undefined ? await jaeger.services(read) : [service];
    const tags = [
      ...attributes.flatMap(([key, value]) => (value === null ? [] : [[key, value] as const])),
      ...(isFailed === true ? [['error', 'true'] as const] : []),
    ];
    const traces: (readonly Span[])[] = [];
    for (const each of services.slice(0, MAX_SERVICES)) {
      const body = await read('/api/traces', {
        service: each,
        start: Math.floor(query.from * 1000),
        end: Math.ceil(query.to * 1000),
        limit: Math.min(MAX_TRACES, query.limit),
        ...(name === undefined ? {} : { operation: name }),
        ...(minDurationNs === undefined ? {} : { minDuration: `${Math.floor(minDurationNs / 1000)}us` }),
        ...(maxDurationNs === undefined ? {} : { maxDuration: `${Math.ceil(maxDurationNs / 1000)}us` }),
        ...(tags.length === 0 ? {} : { tags: JSON.stringify(Object.fromEntries(tags)) }),
      });
      if (body !== null) traces.push(...parseJaegerTraces(body.toString()));
    }
    return traces;
  },
  services: async (read) => jsonIn(JaegerNamesSchema, await read('/api/services'))?.data ?? [],
};

const APIS: Readonly<Record<TraceStore['type'], TraceStoreApi>> = { tempo, jaeger, clickhouse };

/** What these traces say in a search. Servers understand some conditions differently, so all are checked here. */
const foundIn = (traces: readonly (readonly Span[])[], query: TraceQuery, nodeOf: NodeOf): FoundTraces => {
  const summaries = traces
    .filter((spans) => spans.some((span) => matches(span, query, nodeOf)))
    .map((spans) => summaryOf(spans.map(outlineOf), nodeOf))
    .toSorted((a, b) => b.startUs - a.startUs);
  const isFull = traces.length >= Math.min(MAX_TRACES, query.limit);
  const oldestUs = Math.min(...summaries.map(({ startUs }) => startUs));
  return {
    traces: summaries,
    searchedFrom: isFull && Number.isFinite(oldestUs) ? Math.max(query.from, oldestUs / 1000) : query.from,
  };
};

export interface StoredTraces extends TracesService {
  /** The servers that couldn't be read the last time. */
  unread(): readonly UnreadStore[];
}

/** Adds the traces of other servers to those that are stored here. Spans that are in both count once. */
export const withTracesElsewhere = (
  here: TracesService,
  stores: StoreReader<TraceStore>,
  nodeOf: NodeOf,
): StoredTraces => ({
  ...here,
  trace: async (traceId) => {
    const [own, others] = await Promise.all([
      here.trace(traceId),
      stores.readAll((store, read) => APIS[store.type].trace(read, traceId)),
    ]);
    if (others.every((spans) => spans.length === 0)) return own;
    const known = new Set(own.map(({ id, kind }) => `${id} ${kind}`));
    return [...own, ...others.flat().filter(({ id, kind }) => !known.has(`${id} ${kind}`))];
  },
  search: async (query) => {
    const [own, others] = await Promise.all([
      here.search(query),
      stores.readAll(async (store, read) =>
        foundIn(await APIS[store.type].search(read, query), query, nodeOf),
      ),
    ]);
    const { traces, searchedFrom } = joined([...others, own]);
    return { traces: traces.slice(0, query.limit), searchedFrom };
  },
  services: async () => {
    const [own, others] = await Promise.all([
      here.services(),
      stores.readAll((store, read) => APIS[store.type].services(read)),
    ]);
    return [...new Set([...own, ...others.flat()])].toSorted();
  },
  unread: stores.unread,
});
