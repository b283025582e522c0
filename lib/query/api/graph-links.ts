import 'server-only';

import { route } from '#lib/http/route.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { parseDuration, parseInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

const HOUR_MS = 3_600_000;
/** The ranges of our page. */
const RANGES: readonly (readonly [name: string, spanMs: Ms])[] = [
  ['1h', HOUR_MS],
  ['6h', 6 * HOUR_MS],
  ['24h', 24 * HOUR_MS],
  ['7d', 168 * HOUR_MS],
];
const VIEWS: ReadonlyMap<string, string> = new Map([
  ['0', 'graph'],
  ['graph', 'graph'],
  ['1', 'table'],
  ['table', 'table'],
]);
const DRAWINGS: ReadonlyMap<string, string> = new Map([
  ['stacked', 'stacked'],
  ['heatmap', 'heat'],
]);

/**
 * The address on our Explore page of what a link to Prometheus's page shows. All expressions are kept, and the view,
 * the range and the time of the first.
 */
export const exploreAddress = (link: URLSearchParams): string => {
  const of = (name: string): string => link.get(`g0.${name}`) ?? '';
  const address = new URLSearchParams(
    [...link].filter(([name]) => /^g\d+\.expr$/.test(name)).map(([, expr]) => ['expr', expr]),
  );
  const span = parseDuration(of('range_input'));
  const at = parseInstant(
    (of('end_input') || of('moment_input')).replace(' ', 'T').replace(/(?<=:\d\d)$/, 'Z'),
  );
  const options = {
    view: VIEWS.get(of('tab')),
    draw: DRAWINGS.get(of('stacked') === '1' ? 'stacked' : of('display_mode')),
    range: span === null ? undefined : (RANGES.find(([, each]) => each >= span) ?? ['7d'])[0],
    at: at === null ? undefined : new Date(at).toISOString(),
  };
  for (const [name, value] of Object.entries(options)) if (value !== undefined) address.set(name, value);
  return `/explore?${address}`;
};

const HTML = 'text/html; charset=utf-8';
/** The first table of Prometheus's page about its store: the metrics with the most series. */
const MAX_SERIES = 'topk(10, count by (__name__) ({__name__!=""}))';

/** @param address our page for the parameters of a link */
const redirect = (address: (link: URLSearchParams) => string) =>
  ({
    status: 302,
    answer: 'text/html',
    handle: async ({ request }: { readonly request: Request }): Promise<Response> =>
      new Response(null, {
        status: 302,
        headers: { location: withBasePath(address(new URL(request.url).searchParams)), 'content-type': HTML },
      }),
  }) as const;

/** Links to Prometheus's own pages, as in Grafana and in the notifications of its rules. */
export const graphLinkRoutes = [
  route('get /graph', {
    summary: 'Opens a link to a graph of Prometheus on the Explore page',
    ...redirect(exploreAddress),
  }),
  route('get /query', {
    summary: 'Opens a link to a query of Prometheus on the Explore page',
    ...redirect(exploreAddress),
  }),
  route('get /targets', {
    summary: 'Opens the page of the targets',
    ...redirect(() => '/settings/targets'),
  }),
  route('get /tsdb-status', {
    summary: 'Opens the metrics with the most series on the Explore page',
    ...redirect(
      () => `/explore?${new URLSearchParams({ expr: MAX_SERIES, view: 'table', source: 'local' })}`,
    ),
  }),
];
