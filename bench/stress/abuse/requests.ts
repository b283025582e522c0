import { z } from 'zod';

import type { Random } from '#bench/harness/random.ts';

import { disguises } from './addresses.ts';
import {
  hostileBody,
  hostileFile,
  hostileInstant,
  hostileJson,
  hostileQuery,
  hostileText,
} from './hostile-values.ts';

/** The parts of a JSON schema that the generator uses. */
const Schema = z.object({
  /** One type or several alternatives. */
  type: z.union([z.string().transform((type) => [type]), z.array(z.string())]).default([]),
  enum: z.array(z.json()).optional(),
  const: z.json().optional(),
  minimum: z.number().optional(),
  required: z.array(z.string()).optional(),
  get properties() {
    return z.record(z.string(), Schema).optional();
  },
  get additionalProperties() {
    return z.union([z.boolean(), Schema]).optional();
  },
  get items() {
    return Schema.optional();
  },
  get anyOf() {
    return z.array(Schema).optional();
  },
});
type Schema = z.infer<typeof Schema>;

const content = z.record(z.string(), z.object({ schema: Schema }));
/** The parts of an OpenAPI document that describe a route's input. */
export const OpenApiSchema = z.object({
  paths: z.record(
    z.string(),
    z.record(
      z.string(),
      z.object({
        parameters: z.array(z.object({ name: z.string(), in: z.enum(['path', 'query']) })),
        requestBody: z.object({ content }).optional(),
      }),
    ),
  ),
});
type OpenApi = z.infer<typeof OpenApiSchema>;

interface Route {
  readonly method: string;
  readonly path: string;
  readonly query: readonly string[];
  readonly media: string | null;
  readonly body: Schema | null;
}

/** How the body is sent. Only `whole` requests are sure to get a response. */
export type Delivery = 'whole' | 'truncated' | 'endless' | 'slow';

export interface HostileRequest {
  /** Method and path template. Responses are grouped by it. */
  readonly route: string;
  /** Request line and headers, one character per byte. */
  readonly head: string;
  readonly body: Buffer;
  readonly delivery: Delivery;
  /** Sent as if by a page of another site or to a foreign host name, so it must not succeed. */
  readonly isForeign: boolean;
}

/** Queries may run for two minutes by default, but every response is expected within ten seconds. */
const QUERY_TIMEOUT = '5s';
const isAlwaysSent = (parameter: string): boolean => parameter === 'timeout';

/** Requests that would end the measurement. This one stops the sample cluster. */
const ENDING = new Set(['DELETE /api/demo']);
/** Pages and paths that aren't in the document. */
const OTHERS = [
  '/',
  '/nodes',
  '/nodes/{node}',
  '/clusters/{cluster}',
  '/rules/{rule}',
  '/alerts',
  '/settings/targets',
  '/embed/{panel}',
  '/-/quit',
  '/-/stall',
  '/api/v1/admin/tsdb/delete_series',
  '/api/v1/write',
  '/.env',
  '/_next/image',
  '/{node}',
];
const METHODS = [
  'GET',
  'POST',
  'PUT',
  'DELETE',
  'PATCH',
  'HEAD',
  'OPTIONS',
  'TRACE',
  'PROPFIND',
  'get',
  '💥',
];
const PLAIN_QUERIES = [
  'up',
  'rate(work_total[1m])',
  'sum by (job) (up)',
  'up == 0',
  'vector(1)',
  'absent(none)',
];
const TOKENS = [
  'overview',
  'en',
  'zh',
  'worst',
  'newest',
  'chart',
  'status',
  'kv',
  'a',
  'b',
  '1',
  '100',
  '5m',
  '15s',
];

const routesOf = (document: OpenApi): Route[] => [
  ...Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { parameters, requestBody }]): Route => {
      const [media, form] = Object.entries(requestBody?.content ?? {})[0] ?? [null, null];
      return {
        method: method.toUpperCase(),
        path,
        query: parameters.flatMap(({ name, in: place }) => (place === 'query' ? [name] : [])),
        media,
        body: form?.schema ?? null,
      };
    }),
  ),
  ...OTHERS.map((path) => ({ method: 'GET', path, query: ['url', 'w', 'q', 'at'], media: null, body: null })),
];

/** Percent-encodes UTF-8, including lone surrogates, on which `encodeURIComponent` throws. */
const escaped = (text: string): string =>
  [...text]
    .map((char) =>
      /[\ud800-\udfff]/.test(char) && char.length === 1 ? '%ED%A0%80' : encodeURIComponent(char),
    )
    .join('');

export interface GeneratorOptions {
  readonly document: OpenApi;
  readonly random: Random;
  /** `host:port` of Quorate. */
  readonly host: string;
  /** Port of a server that may be contacted. `trapPort` must never be. */
  readonly openPort: number;
  readonly trapPort: number;
  /** Existing IDs for paths and bodies. Grows during the run. */
  readonly ids: readonly string[];
}

/**
 * Generates requests from the API's own OpenAPI document. Most are nearly valid, so that they get past the parser;
 * some aren't even HTTP. The good targets are in the configuration file, which no request can change.
 */
export const createGenerator = (options: GeneratorOptions): (() => HostileRequest) => {
  const { random, host, ids } = options;
  const routes = routesOf(options.document);

  const address = (): string =>
    random.chance(0.3)
      ? `${random.pick(disguises)}:${options.trapPort}`
      : `127.0.0.1:${random.pick([1, options.openPort])}`;
  const instant = (): string =>
    random.chance(0.2)
      ? hostileInstant(random)
      : new Date(Date.now() - random.below(3_600_000)).toISOString();
  const query = (): string => (random.chance(0.1) ? hostileQuery(random) : random.pick(PLAIN_QUERIES));
  /** A plausible string for a field of this name. */
  const textFor = (name: string): string => {
    if (name === 'timeout') return QUERY_TIMEOUT;
    if (random.chance(0.1)) return hostileText(random);
    if (/^(expr|query|match\[\])$/.test(name)) return query();
    if (/^(at|from|to|start|end|time)$/.test(name)) return instant();
    if (name === 'url') return `http://${address()}/`;
    if (name === 'address') return address();
    if (name === 'yaml')
      return random.chance(0.05)
        ? hostileFile(random)
        : `groups: [{ name: g, rules: [{ alert: A, expr: ${JSON.stringify(query())} }] }]`;
    if (name === 'path') return '/metrics';
    return ids.length > 0 && random.chance(0.5) ? random.pick(ids) : random.pick(TOKENS);
  };

  const valueOf = (schema: Schema, name: string): unknown => {
    if (name !== 'timeout' && random.chance(0.03)) return hostileJson(random);
    if (schema.const !== undefined) return schema.const;
    if (schema.enum !== undefined) return random.pick(schema.enum);
    if (schema.anyOf !== undefined) return valueOf(random.pick(schema.anyOf), name);
    switch (schema.type.length === 0 ? null : random.pick(schema.type)) {
      case 'object': {
        const required = new Set(schema.required);
        const known = Object.entries(schema.properties ?? {})
          .filter(([key]) => required.has(key) || isAlwaysSent(key) || random.chance(0.5))
          .map(([key, each]) => [key, valueOf(each, key)]);
        const more =
          typeof schema.additionalProperties === 'object' && random.chance(0.5)
            ? [[textFor('label'), valueOf(schema.additionalProperties, 'label')]]
            : [];
        return Object.fromEntries([...known, ...more]) as unknown;
      }
      case 'array':
        return Array.from({ length: random.below(4) }, () =>
          schema.items === undefined ? hostileJson(random) : valueOf(schema.items, name),
        );
      case 'integer':
      case 'number':
        return (schema.minimum ?? 0) + random.below(10_000);
      case 'boolean':
        return random.chance(0.5);
      case 'null':
        return null;
      default:
        return textFor(name);
    }
  };

  const targetOf = (route: Route): string => {
    const path = route.path.replaceAll(/\{(\w+)\}/g, (_, name: string) =>
      random.chance(0.05) ? hostileText(random).replaceAll(/\s/g, '%20') : escaped(textFor(name)),
    );
    // The timeout comes first, so that it stays if the line is cut.
    const names = route.query
      .filter((name) => isAlwaysSent(name) || random.chance(0.5))
      .toSorted((a, b) => Number(isAlwaysSent(b)) - Number(isAlwaysSent(a)));
    const pairs = names.map((name) => `${escaped(name)}=${escaped(textFor(name))}`);
    // The HTTP parser rejects longer request lines, whatever they contain.
    return (pairs.length === 0 ? path : `${path}?${pairs.join('&')}`).slice(
      0,
      random.chance(0.02) ? 100_000 : 12_000,
    );
  };

  const bodyOf = (route: Route): string => {
    if (route.body === null) return '';
    if (random.chance(0.02)) return hostileBody(random);
    const value = valueOf(route.body, '');
    if (route.media === 'application/json') return JSON.stringify(value);
    return Object.entries(typeof value === 'object' && value !== null ? value : {})
      .map(
        ([name, each]) =>
          `${escaped(name)}=${escaped(typeof each === 'string' ? each : JSON.stringify(each))}`,
      )
      .join('&');
  };

  return () => {
    const route = random.pick(routes);
    const wanted = random.chance(0.04) ? random.pick(METHODS) : route.method;
    const method = ENDING.has(`${wanted} ${route.path}`) ? 'GET' : wanted;
    const foreign = random.chance(0.05) ? random.pick(['name', 'page'] as const) : null;
    const text = bodyOf(route);
    const body = Buffer.from(text);
    const delivery: Delivery =
      body.length > 0 && random.chance(0.02) ? random.pick(['truncated', 'endless', 'slow']) : 'whole';
    const headers = [
      `host: ${foreign === 'name' ? 'rebound.test' : host}`,
      ...(foreign === 'page'
        ? ['origin: https://foreign.test', 'sec-fetch-site: cross-site', 'sec-fetch-mode: cors']
        : []),
      'connection: close',
      ...(route.media === null && body.length === 0
        ? []
        : [`content-type: ${random.chance(0.03) ? 'text/plain' : (route.media ?? 'application/json')}`]),
      ...(route.method === 'GET'
        ? []
        : [`content-length: ${delivery === 'endless' ? 2 ** 40 : body.length}`]),
      ...(random.chance(0.7) ? [`if-match: ${random.pick(['*', '"1"', '"2"', '"x"'])}`] : []),
      ...(random.chance(0.01) ? [`x-long: ${'x'.repeat(random.pick([10_000, 100_000]))}`] : []),
      ...(random.chance(0.01) ? [`accept-language: ${'zh,'.repeat(3000)}`] : []),
      ...(random.chance(0.01) ? ['broken header'] : []),
    ];
    return {
      route: `${method} ${route.path}`,
      head: `${method} ${targetOf(route)} HTTP/1.1\r\n${headers.join('\r\n')}\r\n\r\n`,
      body,
      delivery,
      isForeign: foreign !== null,
    };
  };
};
