import type { Route } from 'next';

export {
  checkHref,
  clusterHref,
  hostHref,
  incidentHref,
  nodeHref,
  risksHref,
  ruleHref,
} from '#lib/model/hrefs.ts';

export const OBJECTIVES_HREF = '/rules/objectives';
/** The id of a service contains its namespace: `shop/cart`. */
export const serviceHref = (id: string): string =>
  `/services/${id.split('/').map(encodeURIComponent).join('/')}`;
export const SERVICES_HREF = '/topology?view=services';
/** @param span the span to open */
export const traceHref = (id: string, span?: string): string =>
  `/traces/${encodeURIComponent(id)}${span === undefined ? '' : `?span=${encodeURIComponent(span)}`}`;
/** @param q the search */
export const logsHref = (q: string, options: Readonly<Record<string, string>> = {}): string =>
  `/logs?${new URLSearchParams({ ...(q === '' ? {} : { q }), ...options }).toString()}`;

/** For a redirect that keeps the time and the range of its page. */
export const withQuery = (
  path: string,
  params: Readonly<Record<string, string | string[] | undefined>>,
): Route => {
  const query = new URLSearchParams(
    Object.entries(params).flatMap(([name, value]) => (typeof value === 'string' ? [[name, value]] : [])),
  );
  return (query.size === 0 ? path : `${path}?${query.toString()}`) as Route; // a route with its query
};
