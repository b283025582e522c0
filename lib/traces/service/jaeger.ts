import { z } from 'zod';

import { required } from '#lib/ingest/stores/store-reader.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import { decodeSpans } from '../decode.ts';
import { parseJaegerTraces } from '../jaeger/json.ts';
import type { Span } from '../span.ts';
import type { TraceQuery } from '../trace-search.ts';
import { jsonIn, MAX_TRACES } from './store-api.ts';
import type { TraceStoreApi } from './store-api.ts';

/** Jaeger only searches one service at a time. */
const MAX_SERVICES = 20;

const names = z.array(z.string()).nullable();

/** Without the conditions that a query doesn't have. */
const given = (all: Readonly<Record<string, string | number | undefined>>): Record<string, string | number> =>
  Object.fromEntries(
    Object.entries(all).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );

const conditionsOf = ({
  name,
  minDurationNs,
  maxDurationNs,
  isFailed,
  attributes = [],
  limit,
}: TraceQuery) => {
  const tags = [
    ...attributes.filter(([, value]) => value !== null),
    ...(isFailed === true ? [['error', 'true'] as const] : []),
  ];
  return {
    limit: Math.min(MAX_TRACES, limit),
    operation: name,
    minDuration: minDurationNs === undefined ? undefined : `${Math.floor(minDurationNs / 1000)}us`,
    maxDuration: maxDurationNs === undefined ? undefined : `${Math.ceil(maxDurationNs / 1000)}us`,
    tags: tags.length === 0 ? undefined : JSON.stringify(Object.fromEntries(tags)),
  };
};

/** Version 3 of the API wraps OTLP in `result`, and answers 404 if it finds nothing. */
const spansIn = (body: Buffer | null): readonly Span[] => {
  if (body === null) return [];
  const { result } = jsonIn(z.object({ result: z.looseObject({}) }), body);
  return decodeSpans(Buffer.from(JSON.stringify(result)), 'otlp-json').spans;
};

const searchV3: TraceStoreApi['search'] = async (read, query) => {
  const { limit, operation, minDuration, maxDuration, tags } = conditionsOf(query);
  const body = await read(
    '/api/v3/traces',
    given({
      'query.serviceName': query.service,
      'query.operationName': operation,
      'query.startTimeMin': new Date(query.from).toISOString(),
      'query.startTimeMax': new Date(Math.ceil(query.to)).toISOString(),
      'query.durationMin': minDuration,
      'query.durationMax': maxDuration,
      'query.attributes': tags,
      'query.searchDepth': limit,
    }),
  );
  return [...Map.groupBy(spansIn(body), ({ traceId }) => traceId).values()];
};

const searchV1: TraceStoreApi['search'] = async (read, query) => {
  const range = { start: Math.floor(query.from * 1000), end: Math.ceil(query.to * 1000) };
  const body = await read('/api/traces', given({ service: query.service, ...range, ...conditionsOf(query) }));
  return parseJaegerTraces(required(body).toString());
};

/** Jaeger answers paths that it doesn't know with 404, or with its page. */
const isJson = (body: Buffer | null): body is Buffer =>
  body !== null && /^\s*\{/.test(body.toString('latin1', 0, 64));

/** The first API is gone after Jaeger 2.20. It is used where it exists, because version 3 had other parameters then. */
const apiOf = async (read: ReadPath) => {
  const body = await read('/api/services');
  if (isJson(body)) return { search: searchV1, services: jsonIn(z.object({ data: names }), body).data ?? [] };
  const { services } = jsonIn(z.object({ services: names.optional() }), await read('/api/v3/services'));
  return { search: searchV3, services: services ?? [] };
};

/** Reads Jaeger's query service. */
export const jaeger: TraceStoreApi = {
  trace: async (read, id) => {
    const body = await read(`/api/traces/${id}`);
    return isJson(body)
      ? parseJaegerTraces(body.toString()).flat()
      : spansIn(await read(`/api/v3/traces/${id}`));
  },
  search: async (read, query) => {
    const { search, services } = await apiOf(read);
    const traces: (readonly Span[])[] = [];
    for (const service of query.service === undefined ? services.slice(0, MAX_SERVICES) : [query.service])
      traces.push(...(await search(read, { ...query, service })));
    return traces;
  },
  services: async (read) => (await apiOf(read)).services,
};
