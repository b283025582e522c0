import 'server-only';

import { z } from 'zod';

import { Problem } from '#lib/http/problem.ts';
import { choice, count, instant, parameter, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import type { Route } from '#lib/http/route.ts';
import { parseGoNanoseconds } from '#lib/model/units/go-duration.ts';

import { SPAN_KINDS } from '../span.ts';
import type { TraceQuery } from '../trace-search.ts';
import { live } from './services.ts';

const JSON_TYPE = 'application/json';

/** Clients expect errors as gRPC's gateway sends them. */
const withGatewayErrors = (inner: Route): Route => ({
  ...inner,
  run: async (request, params) => {
    // The names of parameters in protobuf's own spelling are older.
    const url = new URL(request.url);
    for (const [key, value] of new URL(request.url).searchParams) {
      const current = key.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
      if (current !== key && !url.searchParams.has(current)) url.searchParams.set(current, value);
    }
    const response = await inner.run(new Request(url, { headers: request.headers }), params);
    if (response.ok) return response;
    const { message } = z.object({ message: z.string() }).parse(await response.json());
    return Response.json(
      { error: { httpCode: response.status, message } },
      { status: response.status, headers: response.headers },
    );
  },
});

/** A duration in Go's format, such as `1.5s` or `1m30s`, in nanoseconds. */
const duration = (description: string) =>
  parameter(description, (value, reject) => {
    const ns = parseGoNanoseconds(value) ?? -1;
    return ns < 0 ? reject(`"${value}" is not a duration, such as 1.5s or 100ms`) : ns;
  });

const attributes = parameter('a JSON object with the values of attributes', (value, reject) => {
  try {
    return Object.entries(z.record(z.string(), z.string()).parse(JSON.parse(value)));
  } catch {
    return reject('it is not a JSON object of texts');
  }
});

const SEARCH = {
  'query.serviceName': text('a service'),
  'query.operationName': text('the name of a span'),
  'query.attributes': attributes,
  'query.startTimeMin': instant('the start of the search'),
  'query.startTimeMax': instant('the end of the search'),
  'query.durationMin': duration('the shortest duration of a span'),
  'query.durationMax': duration('the longest duration of a span'),
  'query.searchDepth': count(100, 1000, 'how many traces at most'),
};

const traceQuery = (query: Parsed<typeof SEARCH>): TraceQuery => {
  const [from, to] = [query['query.startTimeMin'], query['query.startTimeMax']];
  if (from === null || to === null)
    throw new Problem('bad-request', 'query.startTimeMin and query.startTimeMax are required');
  const [service, name] = [query['query.serviceName'], query['query.operationName']];
  const [minDurationNs, maxDurationNs] = [query['query.durationMin'], query['query.durationMax']];
  const wanted = query['query.attributes'] ?? [];
  // Jaeger’s storage has such an attribute on every failed span.
  const isFailed = wanted.some(([key, value]) => key === 'error' && value === 'true');
  return {
    from,
    to,
    limit: query['query.searchDepth'],
    ...(service === null || service === '' ? {} : { service }),
    ...(name === null || name === '' ? {} : { name }),
    ...(minDurationNs === null ? {} : { minDurationNs }),
    ...(maxDurationNs === null ? {} : { maxDurationNs }),
    ...(isFailed ? { isFailed } : {}),
    attributes: wanted.filter(([key]) => !(isFailed && key === 'error')),
  };
};

const found = (traces: Uint8Array | null): Response => {
  if (traces === null) throw new Problem('not-found', 'No traces found');
  return new Response(new Uint8Array(traces), { headers: { 'content-type': JSON_TYPE } });
};

const nanoseconds = (us: number, ns = 0): string =>
  String(BigInt(Math.round(us)) * 1000n + BigInt(Math.round(ns)));

/** Jaeger's API, version 3, whose traces are in OpenTelemetry's format. */
export const jaegerRoutes = [
  route('get /api/v3/services', {
    summary: 'Names of services, as Jaeger lists them',
    answer: z.object({ services: z.array(z.string()) }),
    handle: async () => ({ services: [...(await live().traces.services())] }),
  }),
  route('get /api/v3/operations', {
    summary: 'Names and kinds of the spans of a service, as Jaeger lists them',
    query: { service: text('a service'), spanKind: choice(SPAN_KINDS, 'only those of this kind') },
    answer: z.object({ operations: z.array(z.object({ name: z.string(), spanKind: z.string() })) }),
    handle: async ({ query: { service, spanKind } }) => ({
      operations: (await live().traces.operations(service ?? ''))
        .map(({ name, kind }) => ({ name, spanKind: kind === 'unspecified' ? 'internal' : kind }))
        .filter((operation) => spanKind === null || operation.spanKind === spanKind),
    }),
  }),
  route('get /api/v3/traces', {
    summary: 'The newest traces with a span that meets all conditions, in OTLP’s JSON',
    query: SEARCH,
    answer: JSON_TYPE,
    handle: async ({ query }) => found(await live().tracingApis.otlpTraces(traceQuery(query))),
  }),
  route('get /api/v3/trace-summaries', {
    summary: 'What the newest traces contain that meet all conditions',
    query: SEARCH,
    answer: z.object({ summaries: z.array(z.record(z.string(), z.unknown())) }),
    handle: async ({ query }) => {
      const { traces } = await live().traces.search(traceQuery(query));
      return {
        summaries: traces.map((trace) => ({
          traceId: trace.traceId.padStart(32, '0'),
          rootServiceName: trace.root.service,
          rootOperationName: trace.root.name,
          minStartTimeUnixNano: nanoseconds(trace.startUs),
          maxEndTimeUnixNano: nanoseconds(trace.startUs, trace.durationNs),
          spanCount: trace.spans,
          ...(trace.errors === 0 ? {} : { errorSpanCount: trace.errors }),
          services: trace.services.map(({ name, spans, errors }) => ({
            name,
            spanCount: spans,
            ...(errors === 0 ? {} : { errorSpanCount: errors }),
          })),
        })),
      };
    },
  }),
  route('get /api/v3/traces/{trace}', {
    summary: 'The spans of a trace, in OTLP’s JSON',
    answer: JSON_TYPE,
    handle: async ({ params }) => {
      const id = params.trace.toLowerCase();
      if (!/^[0-9a-f]{1,32}$/.test(id)) throw new Problem('bad-request', `${params.trace} is not a trace id`);
      return found(await live().tracingApis.otlpTrace(id.padStart(16, '0')));
    },
  }),
].map(withGatewayErrors);
