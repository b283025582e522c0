import { z } from 'zod';

import { parseInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Route } from './route.ts';
import { ReceiversSchema } from './schema-alerts.ts';
import { ClusterSchema, NodeSchema, StreamDeltaSchema, TextSchema } from './schema.ts';

/** Former names in the HTTP API, which keep working beside the current ones. `docs/upgrading.md` lists them. */

/** The former path of each operation. */
const PATHS: ReadonlyMap<string, string> = new Map([
  ['/api/receivers', '/api/channels'],
  ['/api/receivers/test', '/api/channels/test'],
  ['/api/receivers/{receiver}', '/api/channels/{channel}'],
  ['/api/receivers/{receiver}/test', '/api/channels/{channel}/test'],
  ['/api/targets/probe', '/api/targets/look'],
]);

type Schema = z.core.$ZodType;

const { quorum, summary, members, brokenLinks } = ClusterSchema.shape;
/** The former name of each field, by its schema: that finds it in every response that contains it. */
const FIELDS: ReadonlyMap<Schema, string> = new Map<Schema, string>([
  [quorum.unwrap().shape.quorumSize, 'needs'],
  [summary.shape.mostSuspect, 'strongest'],
  [summary.shape.mostSuspect.unwrap().shape.phi, 'fused'],
  [members.element.shape.phi, 'fused'],
  [brokenLinks, 'cuts'],
  [NodeSchema.shape.phi, 'fused'],
  [NodeSchema.shape.suspicion.shape.phi, 'fused'],
  [StreamDeltaSchema.shape.removed, 'gone'],
]);

/** The former name of a field; undefined if it has always had its name. */
export const formerNameOf = (field: Schema): string | undefined => FIELDS.get(field);

/** Returns a copy of a value with former names added. The value itself may be shared, so it isn't changed. */
type Step = (value: unknown) => unknown;

const has = (value: unknown, key: string): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && key in value;

const set =
  (to: string, from: string, step: Step = (same) => same): Step =>
  (value) =>
    has(value, from) ? { ...value, [to]: step(value[from]) } : value;

/** No steps for most schemas, so that their responses cost nothing. */
const stepsOf = (schema: Schema): Step[] => {
  if (schema === TextSchema.shape.params) return [set('needs', 'quorumSize')];
  if (schema instanceof z.ZodNullable || schema instanceof z.ZodOptional) return stepsOf(schema.unwrap());
  if (schema instanceof z.ZodUnion) return schema.options.flatMap(stepsOf);
  if (schema instanceof z.ZodArray)
    return stepsOf(schema.element).map((step) => (value) => (Array.isArray(value) ? value.map(step) : value));
  if (!(schema instanceof z.ZodObject)) return [];
  return Object.entries<Schema>(schema.shape).flatMap(([name, field]) => {
    const former = FIELDS.get(field);
    const inner = stepsOf(field).map((step) => set(name, name, step));
    return former === undefined ? inner : [...inner, set(former, name)];
  });
};

const knownSteps = new Map<Schema, readonly Step[]>();

/** A response with each renamed field under its former name, too. */
export const withFormerFields = (schema: Schema, response: unknown): unknown => {
  const steps = knownSteps.get(schema) ?? stepsOf(schema);
  knownSteps.set(schema, steps);
  return steps.reduce((value, step) => step(value), response);
};

const listingChannels = (route: Route): Route => ({
  ...route,
  answer: ReceiversSchema.extend({ channels: ReceiversSchema.shape.receivers }),
  run: async (request, params) => {
    const response = await route.run(request, params);
    return Response.json(set('channels', 'receivers')(await response.json()), response);
  },
});

/** The routes, and copies at their former paths with the same access rules and handlers. */
export const withFormerRoutes = (routes: readonly Route[]): Route[] =>
  routes.flatMap((route) => {
    const path = PATHS.get(route.path);
    if (path === undefined) return route;
    const former: Route = {
      ...route,
      path,
      successor: route.path,
      run: (request, { channel }) => route.run(request, channel === undefined ? {} : { receiver: channel }),
    };
    return [route, route.answer === ReceiversSchema ? listingChannels(former) : former];
  });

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
