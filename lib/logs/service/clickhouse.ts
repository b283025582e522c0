import { z } from 'zod';

import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { rfc3339Nano } from '#lib/model/rfc3339.ts';
import { omitLabels } from '#lib/query/promql/label-set.ts';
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

import type { Condition, Part } from '../condition.ts';
import type { LabelledLine } from '../formats/loki.ts';
import { attributeName, labelsOfFields, SEVERITIES } from '../formats/otlp.ts';
import { levelOfEntry, levelOfWord } from '../level.ts';
import { traceIdIn } from '../trace-id.ts';
import { translatedStore } from './translated-store.ts';
import type { Search } from './translated-store.ts';

/** The columns are those that the ClickHouse exporter of the OpenTelemetry Collector writes, so both can share a table. */
const TABLE = `(
  Timestamp DateTime64(9) CODEC(Delta, ZSTD),
  ServiceName LowCardinality(String),
  Body String CODEC(ZSTD),
  SeverityText LowCardinality(String),
  SeverityNumber UInt8,
  EventName String,
  TraceId String,
  SpanId String,
  TraceFlags UInt8,
  LogAttributes Map(LowCardinality(String), String) CODEC(ZSTD),
  ResourceAttributes Map(LowCardinality(String), String) CODEC(ZSTD),
  ResourceSchemaUrl LowCardinality(String),
  ScopeName String,
  ScopeVersion LowCardinality(String),
  ScopeAttributes Map(LowCardinality(String), String),
  ScopeSchemaUrl LowCardinality(String),
  INDEX by_trace TraceId TYPE bloom_filter(0.001) GRANULARITY 1
) ENGINE = MergeTree PARTITION BY toDate(Timestamp) ORDER BY (toStartOfHour(Timestamp), ServiceName, Timestamp)`;

/** The metadata that has a column of its own. */
const COLUMNS: ReadonlyMap<string, Sql> = new Map([
  ['trace_id', sql`TraceId`],
  ['span_id', sql`SpanId`],
  ['severity_text', sql`SeverityText`],
  ['scope_name', sql`ScopeName`],
  ['scope_version', sql`ScopeVersion`],
]);

/** Lines as rows of `otel_logs`. A level or a trace that only the text names gets into its column, too. */
export const CLICKHOUSE_LINES = tableEncoding('otel_logs', TABLE, (entry: LabelledLine) => {
  const { us, ns, line, labels, metadata } = entry;
  const level = levelOfEntry(entry);
  const severity = SEVERITIES.findIndex((word) => levelOfWord(word) === level);
  return {
    Timestamp: rfc3339Nano(us, ns),
    ServiceName: labelOf(labels, 'service_name'),
    Body: line,
    SeverityText: labelOf(metadata, 'severity_text') || (SEVERITIES[severity] ?? ''),
    SeverityNumber: severity < 0 ? 0 : 4 * severity + 1,
    TraceId: labelOf(metadata, 'trace_id') || traceIdIn(line),
    SpanId: labelOf(metadata, 'span_id'),
    LogAttributes: omitLabels(metadata, [...COLUMNS.keys()]),
    ResourceAttributes: Object.fromEntries(
      Object.entries(labels).map(([name, value]) => [attributeName(name), value]),
    ),
    ScopeName: labelOf(metadata, 'scope_name'),
    ScopeVersion: labelOf(metadata, 'scope_version'),
  };
});

const orElse = (first: Sql, second: Sql): Sql => sql`if(${first} != '', ${first}, ${second})`;

/** Keys such as `host.name` are labels such as `host_name`. */
const entrySql = (map: Sql, name: string): Sql =>
  sql`arrayFirst((v, k) -> replaceRegexpAll(k, '[^A-Za-z0-9_]', '_') = ${name}, mapValues(${map}), mapKeys(${map}))`;

const SERVICE = orElse(sql`ServiceName`, sql`'unknown_service'`);
const SEVERITY_WORDS = SEVERITIES.map((word) => sql`${word}`);
const LEVEL = orElse(
  sql`[${joinSql(SEVERITY_WORDS, ',')}][intDiv(SeverityNumber + 3, 4)]`,
  sql`SeverityText`,
);

const partSql = (part: Part): Sql => {
  if (!('name' in part)) return part.of === 'text' ? sql`Body` : LEVEL;
  if (part.name === 'service_name') return SERVICE;
  const ofStream = entrySql(sql`ResourceAttributes`, part.name);
  if (part.of === 'stream') return ofStream;
  return COLUMNS.get(part.name) ?? orElse(ofStream, entrySql(sql`LogAttributes`, part.name));
};

const conditionSql = (condition: Condition): Sql => {
  switch (condition.type) {
    case 'and':
      return sql`(${joinSql([sql`1`, ...condition.all.map(conditionSql)], 'AND')})`;
    case 'or':
      return sql`(${joinSql([sql`0`, ...condition.all.map(conditionSql)], 'OR')})`;
    case 'not':
      return sql`NOT (${conditionSql(condition.inner)})`;
    case 'equals':
      return sql`${partSql(condition.part)} = ${condition.text}`;
    case 'contains':
      return sql`position(${partSql(condition.part)}, ${condition.text}) > 0`;
    default:
      // Unlike in RE2 itself, a dot would match a line break.
      return sql`match(${partSql(condition.part)}, ${`(?-s)${condition.text}`})`;
  }
};

const rowsSql = ({ fromUs, toUs, conditions }: Search): Sql =>
  sql`FROM otel_logs WHERE ${joinSql([betweenSql(fromUs, toUs), ...conditions.map(conditionSql)], 'AND')}`;

const StreamSchema = z.object({ service: z.string(), ResourceAttributes: MapSchema });
const LineSchema = StreamSchema.extend({
  time: NanosecondsSchema,
  Body: z.string(),
  levelWord: z.string(),
  LogAttributes: MapSchema,
  own: MapSchema,
});
const CountSchema = z.object({ step: z.number(), values: z.array(z.string()), lines: z.number() });

const streamOf = ({ service, ResourceAttributes }: z.infer<typeof StreamSchema>): Labels => ({
  ...labelsOfFields(ResourceAttributes),
  service_name: service,
});

/** Reads the table `otel_logs`. The attributes of a resource are the labels of a stream. */
export const clickhouse = translatedStore({
  lines: async (read, search, newestFirst) => {
    const own = [...COLUMNS].map(([name, column]) => sql`${name}, toString(${column})`);
    const rows = await selectRows(
      read,
      LineSchema,
      sql`SELECT toString(toUnixTimestamp64Nano(Timestamp)) AS time, Body, ${LEVEL} AS levelWord,
          ${SERVICE} AS service, ResourceAttributes, LogAttributes, map(${joinSql(own, ',')}) AS own
        ${rowsSql(search)} ORDER BY Timestamp ${newestFirst ? sql`DESC` : sql`ASC`} LIMIT ${search.limit}`,
    );
    return rows.map((row) => ({
      ...row.time,
      line: row.Body,
      labels: streamOf(row),
      metadata: { ...labelsOfFields(row.LogAttributes), ...labelsOfFields(row.own) },
      levelWord: row.levelWord,
    }));
  },
  counts: (read, search, stepUs, by) =>
    selectRows(
      read,
      CountSchema,
      sql`SELECT toFloat64(intDiv(toUnixTimestamp64Micro(Timestamp) - ${search.fromUs}, ${stepUs})) AS step,
          CAST([${joinSql(by.map(partSql), ',')}], 'Array(String)') AS "values", toFloat64(count()) AS lines
        ${rowsSql(search)} GROUP BY step, "values" LIMIT ${search.limit}`,
    ),
  streams: async (read, search) => {
    const rows = await selectRows(
      read,
      StreamSchema,
      sql`SELECT DISTINCT ${SERVICE} AS service, ResourceAttributes ${rowsSql(search)} LIMIT ${search.limit}`,
    );
    return rows.map(streamOf);
  },
});
