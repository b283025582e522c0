import 'server-only';

import { z } from 'zod';

import { Problem } from '#lib/http/problem.ts';
import { count, parameter, text } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import type { Route } from '#lib/http/route.ts';
import { parseAnnotationQuery } from '#lib/traces/zipkin/trace-conditions.ts';

import { live } from '../services.ts';

const DAY_MS = 86_400_000;
const JSON_TYPE = 'application/json';
/** With more services than this, clients may keep names for some minutes, as Zipkin's do. */
const FEW_SERVICES = 3;

/** Clients expect errors as plain text. */
const withPlainErrors = (inner: Route): Route => ({
  ...inner,
  run: async (request, params) => {
    const response = await inner.run(request, params);
    if (response.ok) return response;
    const { message } = z.object({ message: z.string() }).parse(await response.json());
    response.headers.set('content-type', 'text/plain; charset=utf-8');
    return new Response(message, { status: response.status, headers: response.headers });
  },
});

const positive = (description: string) =>
  parameter(description, (value, reject) =>
    /^\d{1,16}$/.test(value) && Number(value) > 0
      ? Number(value)
      : reject(`"${value}" is not a positive integer`),
  );

const name = (description: string) =>
  parameter(description, (value) => value.toLowerCase()).transform((value) => (value === '' ? null : value));

const RANGE = {
  endTs: positive('the end of the search in milliseconds since 1970; absent: now'),
  lookback: positive('how far it goes back, in milliseconds; absent: a day'),
};

const rangeOf = ({ endTs, lookback }: { endTs: number | null; lookback: number | null }) => {
  const to = endTs ?? Date.now();
  return { from: Math.max(0, to - (lookback ?? DAY_MS)), to };
};

const json = (parts: Uint8Array | readonly Uint8Array[]): Response => {
  const body = parts instanceof Uint8Array ? parts : Buffer.concat(listOf(parts));
  return new Response(new Uint8Array(body), { headers: { 'content-type': JSON_TYPE } });
};

const [OPEN, COMMA, CLOSE] = [Buffer.from('['), Buffer.from(','), Buffer.from(']')];
const listOf = (parts: readonly Uint8Array[]): Uint8Array[] => [
  OPEN,
  ...parts.flatMap((part, i) => (i === 0 ? [part] : [COMMA, part])),
  CLOSE,
];

const lowerCase = (names: readonly string[]): string[] =>
  [...new Set(names.map((one) => one.toLowerCase()))].filter((one) => one !== '').toSorted();

const services = async (): Promise<string[]> => lowerCase(await live().traces.services());

/** Names of services, spans or tags. */
const names = async (found: readonly string[] | Promise<readonly string[]>): Promise<Response> => {
  const [all, list] = await Promise.all([services(), found]);
  const isCached = all.length > FEW_SERVICES;
  return Response.json(list, {
    headers: isCached ? { 'cache-control': 'max-age=300, must-revalidate' } : {},
  });
};

const required = (value: string | null, parameterName: string): string => {
  if (value === null) throw new Problem('bad-request', `${parameterName} is missing`, parameterName);
  return value;
};

const TRACE_ID = /^[0-9a-f]{1,32}$/;
const traceIdOf = (id: string): string => {
  const digits = id.trim().toLowerCase();
  if (!TRACE_ID.test(digits)) throw new Problem('bad-request', `${id} is not a trace id`);
  return digits.padStart(digits.length > 16 ? 32 : 16, '0');
};

/** Zipkin's API, version 2, as its pages, Grafana and Kiali use it. */
export const zipkinRoutes = [
  route('get /api/v2/services', {
    summary: 'Names of services, as Zipkin lists them',
    answer: JSON_TYPE,
    handle: async () => names(services()),
  }),
  route('get /api/v2/spans', {
    summary: 'Names of the spans of a service, as Zipkin lists them',
    query: { serviceName: name('a service') },
    answer: JSON_TYPE,
    handle: async ({ query }) => {
      const wanted = required(query.serviceName, 'serviceName');
      const sent = (await live().traces.services()).filter((one) => one.toLowerCase() === wanted);
      const operations = await Promise.all(sent.map((service) => live().traces.operations(service)));
      return names(lowerCase(operations.flat().map((operation) => operation.name)));
    },
  }),
  route('get /api/v2/remoteServices', {
    summary: 'Names of the services that a service calls, as Zipkin lists them',
    query: { serviceName: name('a service') },
    answer: JSON_TYPE,
    handle: async ({ query }) => {
      const { from, to } = rangeOf({ endTs: null, lookback: null });
      return names(live().tracingApis.remoteServices(required(query.serviceName, 'serviceName'), from, to));
    },
  }),
  route('get /api/v2/traces', {
    summary: 'The newest traces that match, in Zipkin’s format',
    query: {
      serviceName: name('a service that all other conditions concern'),
      remoteServiceName: name('a service that it calls'),
      spanName: name('the name of a span; all: any'),
      annotationQuery: text('tags and annotations, as in http.method=GET and error'),
      minDuration: positive('the shortest duration of a span, in microseconds'),
      maxDuration: positive('the longest duration of a span, in microseconds'),
      ...RANGE,
      limit: count(10, 1000, 'how many traces at most'),
    },
    answer: JSON_TYPE,
    handle: async ({ query }) => {
      const { minDuration, maxDuration, limit } = query;
      if (maxDuration !== null && (minDuration === null || maxDuration < minDuration))
        throw new Problem('bad-request', 'maxDuration needs a minDuration that isn’t longer', 'maxDuration');
      const { from, to } = rangeOf(query);
      const conditions = {
        service: query.serviceName,
        remoteService: query.remoteServiceName,
        name: query.spanName === 'all' ? null : query.spanName,
        annotations: parseAnnotationQuery(query.annotationQuery ?? ''),
        minDurationUs: minDuration,
        maxDurationUs: maxDuration,
      };
      return json(await live().tracingApis.zipkinTraces(conditions, from, to, limit));
    },
  }),
  route('get /api/v2/trace/{trace}', {
    summary: 'The spans of a trace, in Zipkin’s format',
    answer: JSON_TYPE,
    handle: async ({ params }) => {
      const [trace] = await live().tracingApis.zipkinTracesById([traceIdOf(params.trace)]);
      if (trace === undefined) throw new Problem('not-found', `${params.trace} not found`);
      return json(trace);
    },
  }),
  route('get /api/v2/traceMany', {
    summary: 'The spans of several traces, in Zipkin’s format',
    query: { traceIds: text('two or more ids, separated by commas') },
    answer: JSON_TYPE,
    handle: async ({ query }) => {
      const ids = [...new Set((query.traceIds ?? '').split(',').filter((id) => id !== ''))].map(traceIdOf);
      if (ids.length < 2) throw new Problem('bad-request', 'traceIds needs at least two ids', 'traceIds');
      return json(await live().tracingApis.zipkinTracesById(ids));
    },
  }),
  route('get /api/v2/dependencies', {
    summary: 'How often services called each other, as Zipkin counts it',
    query: RANGE,
    answer: JSON_TYPE,
    handle: async ({ query }) => {
      const { from, to } = rangeOf(query);
      return Response.json(await live().tracingApis.dependencies(from, to));
    },
  }),
  route('get /api/v2/autocompleteKeys', {
    summary: 'Names of tags, as Zipkin lists them',
    answer: JSON_TYPE,
    handle: async () => names(live().traces.attributeKeys()),
  }),
  route('get /api/v2/autocompleteValues', {
    summary: 'Values of a tag, as Zipkin lists them',
    query: { key: text('the name of a tag') },
    answer: JSON_TYPE,
    handle: async ({ query }) => names(live().traces.attributeValues(required(query.key, 'key'))),
  }),
].map(withPlainErrors);

/** Zipkin's own pages and some clients use these addresses. */
export const prefixedZipkinRoutes = [
  ...zipkinRoutes.map((one): Route => ({ ...one, path: `/zipkin${one.path}`, summary: null })),
  route('get /zipkin/config.json', {
    summary: 'Settings of Zipkin’s pages',
    answer: z.object({
      environment: z.string(),
      queryLimit: z.number(),
      defaultLookback: z.number(),
      searchEnabled: z.boolean(),
      dependency: z.object({ enabled: z.boolean() }),
    }),
    handle: async () => ({
      environment: '',
      queryLimit: 10,
      defaultLookback: 900_000,
      searchEnabled: true,
      dependency: { enabled: true },
    }),
  }),
  route('get /zipkin/health', {
    summary: 'Whether Zipkin’s API responds',
    answer: z.object({ status: z.literal('UP') }),
    handle: async () => ({ status: 'UP' as const }),
  }),
];
