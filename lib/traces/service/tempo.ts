import { z } from 'zod';

import { decodeSpans } from '../decode.ts';
import type { Span } from '../span.ts';
import type { TraceQuery } from '../trace-search.ts';
import { jsonIn, MAX_TRACES } from './store-api.ts';
import type { TraceStoreApi } from './store-api.ts';

const TempoFoundSchema = z.object({ traces: z.array(z.object({ traceID: z.string() })).nullish() });
const TempoValuesSchema = z.object({ tagValues: z.array(z.string()).nullish() });

/** Texts that are also a number or a boolean in TraceQL. */
const LITERAL = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?|true|false)$/;

/** Values have types there, and a search doesn't say which one it means. */
const attributeCondition = (key: string, value: string | null): string => {
  const field = `.${/^[\w.]+$/.test(key) ? key : JSON.stringify(key)}`;
  if (value === null) return `${field} != nil`;
  const asText = `${field} = ${JSON.stringify(value)}`;
  const isTooLarge = Math.abs(Number(value)) >= 2 ** 63;
  return LITERAL.test(value) && !isTooLarge ? `(${asText} || ${field} = ${value})` : asText;
};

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
    ...attributes.map(([key, value]) => attributeCondition(key, value)),
  ];
  return `{ ${conditions.join(' && ')} }`;
};

/** Reads Grafana Tempo. */
export const tempo: TraceStoreApi = {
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
    for (const { traceID } of found.traces ?? []) traces.push(await tempo.trace(read, traceID));
    return traces;
  },
  services: async (read) =>
    jsonIn(TempoValuesSchema, await read('/api/search/tag/service.name/values')).tagValues ?? [],
};
