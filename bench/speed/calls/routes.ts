import { routes } from '#lib/engine/api/routes.ts';
import { NEEDED } from '#lib/engine/testdata/requests.ts';
import type { Route } from '#lib/http/route.ts';

import { filled, uncallable } from './call.ts';
import type { Call } from './call.ts';
import type { Installation } from './installation.ts';

/** These would change what the other calls measure. */
const LEFT_OUT: readonly (readonly [RegExp, why: string])[] = [
  [/^(?!get).* \/api\/demo/, 'starts or changes the sample cluster'],
  [/ \/api\/restore/, 'replaces all data'],
  [/ \/-\/stall/, 'stalls the monitor'],
];
/** These need another subject than the routes beside them. */
const FOR_OTHERS: Readonly<Record<string, string>> = {
  '/api/heartbeats/{node}': '/api/heartbeats/worker',
  '/api/rules/{rule}/overrides': '/api/rules/ready-NodeDown/overrides',
};
const HOUR_MS = 3_600_000;
const PATIENCE_MS = 15_000;

const lineOf = ({ method, path }: Route): string => `${method} ${path}`;

/** Questions about the fleet, where the example of the router's test has none that fits. */
const questionsFor = ({ subjects: { cluster, node }, spare }: Installation, now: number): typeof NEEDED => {
  const [from, to] = [now - HOUR_MS, now].map((at) => new Date(at).toISOString());
  const expression = `quorate_cluster_quorum_margin{cluster="${cluster}"}`;
  const silence = { matchers: ['job="x"'], endsAt: new Date(now + HOUR_MS), createdBy: 'me', comment: '' };
  const page = { slug: 'x', title: 'x', isPublished: true, components: [{ cluster, name: 'x' }] };
  return {
    '/api/search': { query: `q=${node}` },
    '/api/ok-to-stop': { query: `node=${spare}` },
    '/api/v1/query': { query: `query=${expression}` },
    '/api/v1/query_range': { query: `query=${expression}&start=${from}&end=${to}&step=15` },
    '/api/v1/series': { query: `match[]=${expression}` },
    '/federate': { query: `match[]=${expression}` },
    ...Object.fromEntries(
      ['query_range', 'index/stats', 'index/volume', 'index/volume_range', 'patterns'].map((name) => [
        `/loki/api/v1/${name}`,
        { query: `query={node="${node}"}` },
      ]),
    ),
    '/loki/api/v1/query': { query: `query=count_over_time({node="${node}"}[1h])` },
    'post /api/maintenance': { body: { node: [spare], force: true } },
    'post /api/v2/spans': { body: [] },
    'post /api/v1/spans': { body: [] },
    'post /loki/api/v1/push': { body: { streams: [] } },
    'post /api/prom/push': { body: { streams: [] } },
    'post /api/v2/silences': {
      body: { ...silence, startsAt: to, matchers: [{ name: 'job', value: 'x', isRegex: false }] },
    },
    'post /api/silences': { body: silence },
    'put /api/silences/{silence}': { body: silence },
    'put /api/titles': { body: { kind: 'cluster', id: cluster, title: 'Orders' } },
    'post /api/status-pages': { body: page },
    'put /api/status-pages/{page}': { body: page },
  };
};

/** A stream doesn't end, so its answer is the first part, or the snapshot that the live stream begins with. */
const beginningOf = async (body: NonNullable<Response['body']>, hasSnapshot: boolean): Promise<string> => {
  let text = '';
  for await (const part of body.pipeThrough(new TextDecoderStream())) {
    text += part;
    if (!hasSnapshot || (part.endsWith('\n\n') && text.includes('event: snapshot'))) break;
  }
  return text;
};

export interface RouteCalls {
  /** Those that create what other routes and the pages need. */
  readonly creations: readonly Call[];
  readonly reads: readonly Call[];
  /** Deletions come last. */
  readonly changes: readonly Call[];
  /** The id of what a `POST` to this path has created. */
  createdAt(path: string): string | undefined;
}

/** A call of each route, with the example that the router's test sends. */
export const routeCalls = (installation: Installation): RouteCalls => {
  const { product, subjects, sink } = installation;
  const questions = questionsFor(installation, Date.now());
  const created = new Map<string, Readonly<Record<string, unknown>>>();
  const createdAt = (path: string): string | undefined => {
    const { id, name } = created.get(path) ?? {};
    return [id, name].find((each) => typeof each === 'string');
  };
  const embed = (): string => String(created.get('/api/embeds')?.path).replace(/.*\?/, '');
  const others: Readonly<Record<string, string>> = {
    panel: 'overview',
    slug: 'x',
    name: 'cluster',
    source: 'x',
    namespace: 'x',
    group: 'x',
    signal: '0',
  };
  /** The examples call everything `x`, and reach for a closed port. */
  const withOwnIds = (path: string, body: unknown): string =>
    JSON.stringify(body, (key, value: unknown) => {
      const receiver = createdAt('/api/receivers');
      const ids: Readonly<Record<string, string | undefined>> = {
        receiver,
        receivers: receiver,
        page: createdAt('/api/status-pages'),
        alerts: subjects.alert,
        ids: createdAt(path.replace(/\/(?:bulk|export)$/, '')) ?? receiver,
      };
      if (String(value) !== 'x' || ids[key] === undefined) return value;
      return Array.isArray(value) ? [ids[key]] : ids[key];
    }).replaceAll('127.0.0.1:1', sink);

  const callOf = (route: Route): Call => {
    const { method, path, form = false } = route;
    const name = `route ${method.toUpperCase()} ${path}`;
    const why = LEFT_OUT.find(([pattern]) => pattern.test(lineOf(route)))?.[1];
    if (why !== undefined) return uncallable(name, why);
    const isRead = method === 'get' || (form && !path.includes('/admin/')) || route.isDryRun === true;
    const needed = { ...NEEDED, ...questions };
    const { query = '', body = {}, headers = {} } = needed[lineOf(route)] ?? needed[path] ?? {};
    return {
      name,
      isOnce: !isRead,
      run: async () => {
        const address = filled(
          FOR_OTHERS[path] ?? path,
          (parameter) =>
            createdAt(path.slice(0, path.indexOf(`/{${parameter}}`))) ??
            subjects[parameter] ??
            others[parameter],
        );
        const search = query === 'token=token' ? embed() : query;
        const response = await fetch(`${product.url}${address}${form ? '' : `?${search}`}`, {
          method: method.toUpperCase(),
          redirect: 'manual',
          signal: AbortSignal.timeout(PATIENCE_MS),
          headers: {
            'content-type': form ? 'application/x-www-form-urlencoded' : 'application/json',
            accept: 'application/json, text/event-stream, */*',
            'if-match': '*',
            ...headers,
          },
          ...(method !== 'get' && { body: form ? search : withOwnIds(path, body) }),
        });
        const type = response.headers.get('content-type') ?? '';
        const isStream = type.startsWith('text/event-stream') && response.body !== null;
        const text = isStream
          ? await beginningOf(response.body, path === '/api/stream')
          : await response.text();
        if (response.status >= 400) throw new Error(`${response.status} ${text.slice(0, 100)}`);
        if (method === 'post' && type.startsWith('application/json') && text !== '')
          created.set(path, Object(JSON.parse(text)));
        return { size: text.length };
      },
    };
  };
  const hasItems = ({ method, path }: Route): boolean =>
    method === 'post' &&
    routes.some((other) => other.method === 'delete' && other.path.startsWith(`${path}/{`));
  const {
    creations = [],
    rest = [],
    deletions = [],
  } = Object.groupBy(routes, (route) =>
    hasItems(route)
      ? 'creations'
      : route.method === 'delete' || /bulk$|removals$/.test(route.path)
        ? 'deletions'
        : 'rest',
  );
  const calls = rest.map(callOf);
  return {
    creations: creations.map(callOf),
    reads: calls.filter(({ isOnce }) => isOnce !== true),
    changes: [...calls.filter(({ isOnce }) => isOnce === true), ...deletions.toReversed().map(callOf)],
    createdAt,
  };
};
