import { z } from 'zod';

import { attributeText } from '#lib/model/attributes.ts';
import type { Attributes } from '#lib/model/attributes.ts';
import { rfc3339Nano } from '#lib/model/rfc3339.ts';
import {
  betweenSql,
  joinSql,
  MapSchema,
  NanosecondsSchema,
  selectRows,
  sql,
  tableEncoding,
} from '#lib/ingest/stores/clickhouse.ts';
import type { Sql } from '#lib/ingest/stores/clickhouse.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import { resourceOf } from '../otlp/encode.ts';
import { zipkinAttributes } from '../otlp/encode-protobuf.ts';
import { parentOf } from '../otlp/span-draft.ts';
import { isFailed, shortTraceId, SPAN_KINDS } from '../span.ts';
import type { Span } from '../span.ts';
import type { TraceQuery } from '../trace-search.ts';
import { MAX_TRACES } from './store-api.ts';
import type { TraceStoreApi } from './store-api.ts';

const MAX_SPANS = 100_000;
const MAX_SERVICES = 10_000;

/** The columns are those that the ClickHouse exporter of the OpenTelemetry Collector writes, so both can share a table. */
const TABLE = `(
  Timestamp DateTime64(9) CODEC(Delta, ZSTD),
  Duration UInt64,
  TraceId String,
  SpanId String,
  ParentSpanId String,
  TraceState String,
  ServiceName LowCardinality(String),
  SpanName LowCardinality(String),
  SpanKind LowCardinality(String),
  StatusCode LowCardinality(String),
  StatusMessage String,
  ScopeName String,
  ScopeVersion String,
  ResourceAttributes Map(LowCardinality(String), String) CODEC(ZSTD),
  SpanAttributes Map(LowCardinality(String), String) CODEC(ZSTD),
  Events Nested(Timestamp DateTime64(9), Name LowCardinality(String), Attributes Map(LowCardinality(String), String)),
  Links Nested(TraceId String, SpanId String, TraceState String, Attributes Map(LowCardinality(String), String)),
  INDEX by_trace TraceId TYPE bloom_filter(0.001) GRANULARITY 1
) ENGINE = MergeTree PARTITION BY toDate(Timestamp) ORDER BY (ServiceName, SpanName, Timestamp)`;

const mapOf = (attributes: Attributes): Record<string, string> =>
  Object.fromEntries(attributes.map(([key, value]) => [key, attributeText(value)]));
const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);
const longId = (traceId: string): string => traceId.padStart(32, '0');
const wholeNs = (ns: number): number => Math.min(Number.MAX_SAFE_INTEGER, Math.max(0, Math.round(ns)));

/** The attribute of a span without a duration, for which the table has 0. */
const UNFINISHED = 'quorate.unfinished';

/** Spans as rows of `otel_traces`. */
export const CLICKHOUSE_SPANS = tableEncoding('otel_traces', TABLE, (span: Span) => ({
  Timestamp: rfc3339Nano(span.start?.us ?? 0, span.start?.ns),
  Duration: wholeNs(span.durationNs ?? 0),
  TraceId: longId(span.traceId),
  SpanId: span.id,
  ParentSpanId: span.parentId ?? '',
  TraceState: span.traceState,
  ServiceName: span.source.service,
  SpanName: span.name,
  SpanKind: capitalized(span.kind),
  StatusCode: capitalized(isFailed(span) ? 'error' : span.status),
  StatusMessage: span.statusMessage,
  ScopeName: span.source.scope.name,
  ScopeVersion: span.source.scope.version,
  ResourceAttributes: mapOf(resourceOf(span.source)),
  SpanAttributes: {
    ...mapOf([...span.attributes, ...zipkinAttributes(span)]),
    ...(span.durationNs === null ? { [UNFINISHED]: 'true' } : {}),
  },
  'Events.Timestamp': span.events.map(({ at }) => rfc3339Nano(at.us, at.ns)),
  'Events.Name': span.events.map(({ name }) => name),
  'Events.Attributes': span.events.map(({ attributes }) => mapOf(attributes)),
  'Links.TraceId': span.links.map(({ traceId }) => traceId),
  'Links.SpanId': span.links.map(({ spanId }) => spanId),
  'Links.TraceState': span.links.map(({ traceState }) => traceState),
  'Links.Attributes': span.links.map(({ attributes }) => mapOf(attributes)),
}));

const AttributesSchema = MapSchema.transform((map) => Object.entries(map));
const RowSchema = z.object({
  start: NanosecondsSchema,
  durationNs: z.number(),
  TraceId: z.string(),
  SpanId: z.string(),
  ParentSpanId: z.string(),
  TraceState: z.string(),
  ServiceName: z.string(),
  SpanName: z.string(),
  SpanKind: z.string(),
  StatusCode: z.string(),
  StatusMessage: z.string(),
  ScopeName: z.string(),
  ScopeVersion: z.string(),
  ResourceAttributes: AttributesSchema,
  SpanAttributes: AttributesSchema,
  events: z.array(z.tuple([NanosecondsSchema, z.string(), AttributesSchema])),
  links: z.array(z.tuple([z.string(), z.string(), z.string(), AttributesSchema])),
});

/** Earlier versions of the exporter wrote `SPAN_KIND_SERVER` for `Server`, and `STATUS_CODE_ERROR` for `Error`. */
const lastWord = (name: string): string => name.slice(name.lastIndexOf('_') + 1).toLowerCase();

const spanOf = (row: z.infer<typeof RowSchema>): Span => {
  const status = lastWord(row.StatusCode);
  const hasTime = row.start.us > 0;
  const own = row.SpanAttributes.filter(([key]) => key !== UNFINISHED);
  return {
    traceId: row.TraceId.replace(/^0{16}(?=.{16}$)/, ''),
    id: row.SpanId,
    parentId: parentOf(row.ParentSpanId),
    name: row.SpanName,
    kind: SPAN_KINDS.find((kind) => kind === lastWord(row.SpanKind)) ?? 'unspecified',
    start: hasTime ? row.start : null,
    durationNs: hasTime && own.length === row.SpanAttributes.length ? row.durationNs : null,
    status: status === 'ok' || status === 'error' ? status : 'unset',
    statusMessage: row.StatusMessage,
    attributes: own,
    events: row.events.map(([at, name, attributes]) => ({ at, name, attributes, droppedAttributes: 0 })),
    links: row.links.map(([traceId, spanId, traceState, attributes]) => ({
      traceId,
      spanId,
      traceState,
      flags: 0,
      attributes,
      droppedAttributes: 0,
    })),
    traceState: row.TraceState,
    flags: 0,
    dropped: { attributes: 0, events: 0, links: 0 },
    source: {
      service: row.ServiceName,
      resource: row.ResourceAttributes,
      scope: { name: row.ScopeName, version: row.ScopeVersion, attributes: [] },
    },
    zipkin: null,
  };
};

/** The table has no column for the server's half of a span of Zipkin, but only that has the id of a client. */
const withSharedHalves = (trace: readonly Span[]): Span[] => {
  const clients = new Set(trace.filter(({ kind }) => kind === 'client').map(({ id }) => id));
  return trace.map((span) =>
    span.kind === 'server' && clients.has(span.id)
      ? { ...span, zipkin: { local: null, remote: null, isShared: true, isDebug: false } }
      : span,
  );
};

/** The spans of each trace. One that was inserted twice, because a response got lost, counts once. */
const readTraces = async (read: ReadPath, traceIds: readonly string[]): Promise<Span[][]> => {
  if (traceIds.length === 0) return [];
  const ids = [...new Set(traceIds.flatMap((id) => [longId(id), longId(shortTraceId(id))]))];
  const wanted = ids.map((id) => sql`${id}`);
  const rows = await selectRows(
    read,
    RowSchema,
    sql`SELECT toString(toUnixTimestamp64Nano(Timestamp)) AS start, toFloat64(Duration) AS durationNs,
        TraceId, SpanId, ParentSpanId, TraceState, ServiceName, SpanName, SpanKind, StatusCode, StatusMessage,
        ScopeName, ScopeVersion, ResourceAttributes, SpanAttributes,
        arrayZip(arrayMap(t -> toString(toUnixTimestamp64Nano(t)), Events.Timestamp), Events.Name, Events.Attributes) AS events,
        arrayZip(Links.TraceId, Links.SpanId, Links.TraceState, Links.Attributes) AS links
      FROM otel_traces WHERE TraceId IN (${joinSql(wanted, ',')})
      ORDER BY Timestamp, SpanId
      LIMIT 1 BY TraceId, SpanId, SpanKind, Timestamp, Duration, SpanName, toString(SpanAttributes)
      LIMIT ${MAX_SPANS}`,
  );
  const traces = Map.groupBy(rows.map(spanOf), ({ traceId }) => shortTraceId(traceId));
  return [...traces.values()].map(withSharedHalves);
};

const attributeSql = (key: string, value: string | null): Sql => {
  const isOwn = sql`mapContains(SpanAttributes, ${key})`;
  const isShared = sql`mapContains(ResourceAttributes, ${key})`;
  return value === null
    ? sql`(${isOwn} OR ${isShared})`
    : sql`if(${isOwn}, SpanAttributes[${key}] = ${value}, ${isShared} AND ResourceAttributes[${key}] = ${value})`;
};

const conditionsOf = (query: TraceQuery): Sql[] => {
  const { from, to, service, name, minDurationNs, maxDurationNs, attributes = [] } = query;
  const failed = sql`StatusCode IN ('Error', 'STATUS_CODE_ERROR')`;
  return [
    betweenSql(from * 1000, to * 1000),
    ...(service === undefined ? [] : [sql`ServiceName = ${service}`]),
    ...(name === undefined ? [] : [sql`SpanName = ${name}`]),
    ...(minDurationNs === undefined ? [] : [sql`Duration >= ${wholeNs(minDurationNs)}`]),
    ...(maxDurationNs === undefined
      ? []
      : [sql`Duration <= ${wholeNs(maxDurationNs)} AND NOT mapContains(SpanAttributes, ${UNFINISHED})`]),
    ...(query.isFailed === undefined ? [] : [query.isFailed ? failed : sql`NOT (${failed})`]),
    ...attributes.map(([key, value]) => attributeSql(key, value)),
  ];
};

/** Reads the table `otel_traces`. */
export const clickhouse: TraceStoreApi = {
  trace: async (read, id) => (await readTraces(read, [id])).flat(),
  search: async (read, query) => {
    const found = await selectRows(
      read,
      z.object({ TraceId: z.string() }),
      sql`SELECT TraceId FROM otel_traces WHERE ${joinSql(conditionsOf(query), 'AND')}
        GROUP BY TraceId ORDER BY max(Timestamp) DESC LIMIT ${Math.min(MAX_TRACES, query.limit)}`,
    );
    const ids = found.map(({ TraceId }) => TraceId);
    return readTraces(read, ids);
  },
  services: async (read) => {
    const found = await selectRows(
      read,
      z.object({ ServiceName: z.string() }),
      sql`SELECT DISTINCT ServiceName FROM otel_traces WHERE ServiceName != '' LIMIT ${MAX_SERVICES}`,
    );
    return found.map(({ ServiceName }) => ServiceName);
  },
};
