import 'server-only';

import { stringify } from 'yaml';
import { z } from 'zod';

import { refusalOf, runAs } from '#lib/accounts/api/access.ts';
import { audited, isAudited } from '#lib/accounts/api/audit.ts';
import type { OwnApi } from '#lib/accounts/api/audit.ts';
import { authenticate } from '#lib/accounts/api/authenticate.ts';
import { oidcRoutes } from '#lib/accounts/api/oidc-routes.ts';
import { passkeyRoutes } from '#lib/accounts/api/passkey-routes.ts';
import { accountRoutes } from '#lib/accounts/api/routes.ts';
import { anonymous } from '#lib/accounts/principal.ts';
import { alertmanagerRoutes } from '#lib/alerting/api/alertmanager/routes.ts';
import { alertRoutes } from '#lib/alerting/api/routes.ts';
import { objectiveRoutes } from '#lib/alerting/objectives/api/routes.ts';
import { receiverRoutes } from '#lib/alerting/receivers/api/routes.ts';
import { prometheusRuleRoutes } from '#lib/alerting/rules/api/prometheus-routes.ts';
import { ruleRoutes } from '#lib/alerting/rules/api/routes.ts';
import { rulerRoutes } from '#lib/alerting/rules/api/ruler-routes.ts';
import { silenceRoutes } from '#lib/alerting/silences/api/routes.ts';
import { watchdogRoutes } from '#lib/alerting/watchdogs/api/routes.ts';
import { dashboardRoutes } from '#lib/dashboards/api/routes.ts';
import { backupRoutes } from '#lib/data-folder/api/routes.ts';
import { heartbeatRoutes } from '#lib/detection/api/routes.ts';
import { embedRoutes } from '#lib/embeds/api/routes.ts';
import { withFormerRoutes } from '#lib/engine/api/former-routes.ts';
import { eventRoutes } from '#lib/events/api/routes.ts';
import { malformedPath } from '#lib/http/malformed-path.ts';
import { openApi } from '#lib/http/openapi.ts';
import { Problem, problemOf, retryHeaders } from '#lib/http/problem.ts';
import { respond, route } from '#lib/http/route.ts';
import type { Route } from '#lib/http/route.ts';
import { incidentRoutes } from '#lib/incidents/api/routes.ts';
import { infrastructureRoutes } from '#lib/infrastructure/api/routes.ts';
import { pushRoutes } from '#lib/ingest/api/routes.ts';
import { lokiRoutes } from '#lib/logs/api/loki/routes.ts';
import { tailRoute } from '#lib/logs/api/loki/tail.ts';
import { logRoutes } from '#lib/logs/api/routes.ts';
import { importRoutes } from '#lib/metrics/api/import-routes.ts';
import { otlpRoutes } from '#lib/metrics/api/otlp.ts';
import { metricRoutes } from '#lib/metrics/api/routes.ts';
import { scrapePoolRoutes } from '#lib/metrics/api/scrape-pools.ts';
import { writeRoute } from '#lib/metrics/api/write.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { adminRoutes } from '#lib/query/api/admin.ts';
import { graphLinkRoutes } from '#lib/query/api/graph-links.ts';
import { metadataRoutes } from '#lib/query/api/metadata.ts';
import { queryRoutes } from '#lib/query/api/query.ts';
import { readRoute } from '#lib/query/api/read.ts';
import { prometheusSearchRoutes } from '#lib/query/api/search.ts';
import { seriesRoutes } from '#lib/query/api/series.ts';
import { demoRoutes } from '#lib/status/demo-routes.ts';
import { processRoutes } from '#lib/status/process-routes.ts';
import { statusRoutes } from '#lib/status/prometheus-routes.ts';
import { pushStatusRoutes } from '#lib/status/push-routes.ts';
import { stateRoutes } from '#lib/status/routes.ts';
import { searchRoutes } from '#lib/status/search-routes.ts';
import { targetRoutes } from '#lib/targets/api/routes.ts';
import { ruleSourceRoutes } from '#lib/targets/api/rule-source-routes.ts';
import { jaegerRoutes } from '#lib/traces/api/jaeger-routes.ts';
import { traceRoutes } from '#lib/traces/api/routes.ts';
import { prefixedZipkinRoutes, zipkinRoutes } from '#lib/traces/api/zipkin/routes.ts';

import { live } from './live.ts';

/** The OpenAPI document, once it was requested. */
let document: Record<string, unknown> | null = null;

/** Every operation of the HTTP API. */
export const routes: readonly Route[] = withFormerRoutes([
  ...searchRoutes,
  ...stateRoutes,
  ...infrastructureRoutes,
  ...eventRoutes,
  ...targetRoutes,
  ...pushStatusRoutes,
  ...heartbeatRoutes,
  ...metricRoutes,
  ...traceRoutes,
  ...logRoutes,
  ...demoRoutes,
  ...alertRoutes,
  ...incidentRoutes,
  ...silenceRoutes,
  ...receiverRoutes,
  ...watchdogRoutes,
  ...ruleRoutes,
  ...ruleSourceRoutes,
  ...objectiveRoutes,
  ...rulerRoutes,
  ...queryRoutes,
  ...seriesRoutes,
  ...prometheusSearchRoutes,
  ...metadataRoutes,
  ...graphLinkRoutes,
  ...statusRoutes,
  ...scrapePoolRoutes,
  ...adminRoutes,
  writeRoute,
  readRoute,
  ...otlpRoutes,
  ...pushRoutes,
  ...zipkinRoutes,
  ...prefixedZipkinRoutes,
  ...jaegerRoutes,
  ...prometheusRuleRoutes,
  ...alertmanagerRoutes,
  ...lokiRoutes,
  tailRoute,
  ...embedRoutes,
  ...dashboardRoutes,
  ...accountRoutes,
  ...oidcRoutes,
  ...passkeyRoutes,
  ...backupRoutes,
  ...importRoutes,
  ...processRoutes,
  route('get /api/v1/openapi.yaml', {
    summary: 'This document, at the place where Prometheus has its own',
    answer: 'application/yaml',
    handle: async () => {
      const text = stringify((document ??= openApi(live().version, routes)), {
        aliasDuplicateObjects: false,
      });
      return new Response(text, { headers: { 'content-type': 'application/yaml; charset=utf-8' } });
    },
  }),
  route('get /api/openapi.json', {
    summary: 'This document',
    answer: z.record(z.string(), z.unknown()),
    handle: async () => (document ??= openApi(live().version, routes)),
  }),
]);

interface Resource {
  readonly segments: readonly string[];
  readonly methods: ReadonlyMap<string, Route>;
}

/** Sorted, so that fixed segments come before parameters: `{` follows all letters. */
const resources: readonly Resource[] = [...Map.groupBy(routes, ({ path }) => path)]
  .toSorted(([a], [b]) => (a < b ? -1 : 1))
  .map(([path, operations]) => ({
    segments: path.split('/'),
    methods: new Map(operations.map((operation) => [operation.method.toUpperCase(), operation])),
  }));

type Params = Readonly<Record<string, string>>;

const isParameter = (segment: string): boolean => segment.startsWith('{');

/** The parameters in a path, decoded; null if the path is another resource's. */
const paramsOf = ({ segments }: Resource, path: readonly string[]): Params | null => {
  const isSame = segments.every((segment, i) =>
    isParameter(segment) ? path[i] !== '' : segment === path[i],
  );
  if (!isSame || segments.length !== path.length) return null;
  return Object.fromEntries(
    segments.flatMap((segment, i) =>
      isParameter(segment) ? [[segment.slice(1, -1), decodeURIComponent(path[i] ?? '')]] : [],
    ),
  );
};

/**
 * A sandboxed frame has no origin, so it needs CORS even for our own data. No credentials are sent (Fetch, "CORS
 * protocol").
 */
const CORS = { 'access-control-allow-origin': '*', 'access-control-allow-methods': 'GET' };
const EVENT_STREAM = { 'content-type': 'text/event-stream; charset=utf-8' };

/** Runs an operation if the sender may use it. HEAD doesn't open a stream that nobody would read. */
const runFor = async (operation: Route, params: Params, request: Request): Promise<Response> => {
  const sender = authenticate(request);
  const refusal = refusalOf(sender, operation, params, request);
  if (refusal !== null) {
    const { status, body } = problemOf(refusal);
    const headers = {
      'cache-control': 'no-store',
      ...(status === 401 ? { 'www-authenticate': 'Bearer' } : retryHeaders(status)),
    };
    return Response.json(body, { status, headers });
  }
  if (request.method === 'HEAD' && operation.answer === 'text/event-stream')
    return new Response(null, { headers: EVENT_STREAM });
  const run = (): Promise<Response> => operation.run(request, params);
  return runAs(sender ?? anonymous(false), operation, () =>
    isAudited(operation) ? audited(own, operation, request, run) : run(),
  );
};

/** A request to ourselves, for the audit log. */
const own: OwnApi = {
  isReadable: (path) => find(path)?.[0].methods.has('GET') ?? false,
  read: async (path, search = '') => {
    const found = find(path);
    const get = found?.[0].methods.get('GET');
    if (found === null || get === undefined || typeof get.answer === 'string') return null;
    const response = await get.run(new Request(`http://localhost${path}${search}`), found[1]);
    return response.ok ? response.json() : null;
  },
  bodies: (path) => {
    const methods = find(path)?.[0].methods;
    return ['PUT', 'POST'].flatMap((method) => methods?.get(method)?.body ?? []);
  },
};

/** Responds for a resource that exists. HEAD follows GET. */
const respondFor = async ({ methods }: Resource, params: Params, request: Request): Promise<Response> => {
  const isHead = request.method === 'HEAD';
  const operation = methods.get(isHead ? 'GET' : request.method);
  const cors: HeadersInit = methods.get('GET')?.access === 'embed' ? CORS : {};
  if (operation === undefined) {
    const allow = [...methods.keys(), ...(methods.has('GET') ? ['HEAD'] : []), 'OPTIONS'].sort().join(', ');
    return request.method === 'OPTIONS'
      ? new Response(null, { status: 204, headers: { allow, ...cors } })
      : Response.json(
          {
            code: 'bad-request',
            message: `${request.method} isn’t allowed here; use ${[...methods.keys()].join(' or ')}`,
          },
          { status: 405, headers: { allow } },
        );
  }
  const response = await runFor(operation, params, request);
  for (const [name, value] of Object.entries(cors)) response.headers.set(name, value);
  return response;
};

/** Resources by the number of their segments. */
const byLength = Map.groupBy(resources, ({ segments }) => segments.length);

/** Resources without parameters, by their path. */
const fixed = new Map(
  resources.flatMap((resource) =>
    resource.segments.some(isParameter) ? [] : [[resource.segments.join('/'), resource] as const],
  ),
);

const find = (pathname: string): readonly [Resource, Params] | null => {
  const known = fixed.get(pathname);
  if (known !== undefined) return [known, {}];
  const path = pathname.split('/');
  for (const resource of byLength.get(path.length) ?? []) {
    const params = paramsOf(resource, path);
    if (params !== null) return [resource, params];
  }
  return null;
};

/** Whether a path belongs to the API: everything below `/api`, and some places that other servers have. */
export const isApiPath = (pathname: string): boolean =>
  pathname.startsWith('/api/') ||
  pathname === '/api' ||
  (malformedPath(pathname) === null && find(pathname) !== null);

/** Responds to a request for any path of the API. `listener.ts` has rejected malformed paths and foreign pages. */
export const handle = async (
  request: Request,
  pathname = new URL(request.url).pathname,
): Promise<Response> => {
  const found = find(pathname);
  if (found !== null) return respondFor(...found, request);
  const bare = pathname.replace(/\/$/, '');
  if (find(bare) !== null)
    return new Response(null, {
      status: 308,
      headers: { location: withBasePath(bare + new URL(request.url).search) },
    });
  return respond(async () => {
    throw new Problem('not-found', `the API has no ${pathname}; /api/openapi.json lists what it has`);
  });
};
