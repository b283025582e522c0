import { parseInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Route } from './route.ts';

/** Former names in the HTTP API, which keep working beside the current ones. `docs/upgrading.md` lists them. */

/** The path of a request, as it would be for the successor of its route. */
export const currentPath = ({ successor }: Route, pathname: string): string =>
  successor
    ?.split('/')
    .map((segment, i) => (segment.startsWith('{') ? pathname.split('/')[i] : segment))
    .join('/') ?? pathname;

/** The parameters of a request for a route's path, with former values of filters replaced. */
export const currentQuery = (path: string, query: URLSearchParams): URLSearchParams => {
  const current = new URLSearchParams(query);
  const kinds = path === '/api/events' ? query.get('kind') : null;
  if (kinds !== null) current.set('kind', kinds.replaceAll('channel.changed', 'receiver.changed'));
  if (path === '/api/v1/rules' && query.has('file[]', 'ready')) current.append('file[]', 'builtin');
  current.delete('cursor', '');
  return current;
};

const ISO_8601 = /^(\d{4}-\d\d-\d\d)(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:?\d\d)?)?$/i;

/**
 * Parses a date, a time without seconds or zone (then the server's), or an HTTP date. `Date.parse` alone would also
 * make a time of `1` and of February 30.
 * @returns null for anything else
 */
export const parseFormerInstant = (text: string): Ms | null => {
  const at = Date.parse(text);
  const isIso = parseInstant(`${ISO_8601.exec(text)?.[1]}T00:00:00Z`) !== null;
  return !Number.isNaN(at) && (isIso || new Date(at).toUTCString() === text) ? at : null;
};

/** Where to redirect a page whose `at` has one of these formats, because browsers only read RFC 3339; else null. */
export const currentPageUrl = (url: URL): URL | null => {
  const text = url.searchParams.get('at') ?? '';
  const at = parseInstant(text) === null ? parseFormerInstant(text) : null;
  // Embeds are signed for `at` as it was written, and the server reads it.
  if (at === null || url.pathname.startsWith('/embed/')) return null;
  const current = new URL(url.href);
  current.searchParams.set('at', new Date(at).toISOString());
  return current;
};
