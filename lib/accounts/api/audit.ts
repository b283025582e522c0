import 'server-only';

import { stringify } from 'yaml';
import { z } from 'zod';

import { principal } from '#lib/http/principal.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { textOf as bodyText } from '#lib/http/request.ts';
import { accessOf } from '#lib/http/route.ts';
import type { Description, Route } from '#lib/http/route.ts';
import { SECRET } from '#lib/model/rights/secret.ts';

import type { Change } from '../audit-log.ts';
import { live } from './services.ts';

/** How to read our own API. */
export interface OwnApi {
  /** Whether there is something to read at a path. */
  isReadable(path: string): boolean;
  /** The JSON at a path; null if there is none. */
  read(path: string, search?: string): Promise<unknown>;
  /** The body schemas of the changes at a path. */
  bodies(path: string): readonly z.ZodType[];
}

const AUDITED = new Set<ReturnType<typeof accessOf>>(['user', 'write', 'administer']);

/** Whether an operation changes something that people are responsible for. Others send data, or only read. */
export const isAudited = (route: Description): boolean =>
  route.method !== 'get' &&
  route.isDryRun !== true &&
  route.isSelfAudited !== true &&
  AUDITED.has(accessOf(route));

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const keysOf = (bodies: readonly z.ZodType[]): string[] =>
  bodies.flatMap((body) => (body instanceof z.ZodObject ? Object.keys(body.shape) : []));

/** The item with an ID in the list that a collection's address responds with. */
const itemIn = (collection: unknown, id: string): unknown => {
  const lists = Array.isArray(collection)
    ? [collection]
    : Object.values(isObject(collection) ? collection : {});
  const items: unknown[] = lists.flatMap((list): unknown[] => (Array.isArray(list) ? list : []));
  return items.find((item) => isObject(item) && (item.id === id || item.name === id)) ?? null;
};

/** The resource that a request changes: `/api/rules/7` for `/api/rules/7/enabled`. A new one has no ID yet. */
const subjectOf = (
  own: OwnApi,
  route: Description,
  pathname: string,
): { readonly collection: string; readonly id: string | null } => {
  const path = pathname.split('/');
  const parameter = route.path.split('/').findLastIndex((segment) => segment.startsWith('{'));
  if (parameter >= 0) return { collection: path.slice(0, parameter).join('/'), id: path[parameter] ?? '' };
  // An import such as `/api/rules/yaml` changes what is above it.
  const above = path.map((_, i) => path.slice(0, path.length - i).join('/')).find(own.isReadable);
  return { collection: above ?? pathname, id: null };
};

/** The ID in the body of a request, or of the response to one that creates something. */
const idIn = async (message: Request | Response): Promise<string | null> => {
  if (message.headers.get('content-type')?.startsWith('application/json') !== true) return null;
  const text = 'method' in message ? bodyText(message.clone()) : message.clone().text();
  const body: unknown = await text.then(JSON.parse).catch(() => null);
  if (!isObject(body)) return null;
  const id = body.id ?? body.silenceID ?? ('indicator' in body ? body.name : null);
  return typeof id === 'string' && id !== '' ? id : null;
};

/** What users send instead of settings that can be read, such as a note. Anything that may be secret is masked. */
const sentText = async (request: Request): Promise<string | null> => {
  const body: unknown = await request.json().catch(() => null);
  if (!isObject(body)) return null;
  const shown = Object.entries(body).map(([name, value]) => [
    name,
    /password|secret|token|key|url|credential|endpoint|p256dh|^auth$/i.test(name) ? SECRET : value,
  ]);
  return stringify(Object.fromEntries(shown));
};

const nameIn = (state: unknown): string | null => {
  const name = isObject(state)
    ? (state.name ?? state.panel ?? state.origin ?? state.comment ?? state.title)
    : null;
  return typeof name === 'string' && name !== '' ? name : null;
};

/** Records a change of the current request. */
export const recordChange = (change: Omit<Change, 'at' | 'actor' | 'by'>): void => {
  const { name, kind } = principal();
  live().audit.record({ at: Date.now(), actor: name, by: kind, ...change });
};

/** Runs a change and records it, with the settings of its resource before and after. API responses have no secrets. */
export const audited = async (
  own: OwnApi,
  route: Route,
  request: Request,
  run: () => Promise<Response>,
): Promise<Response> => {
  const { pathname, search } = new URL(request.url);
  const { collection, id: inPath } = subjectOf(own, route, pathname);
  // Alertmanager's API edits a silence by its ID in the body.
  const id = inPath ?? (route.path === '/api/v2/silences' ? await idIn(request) : null);
  const find = async (of: string): Promise<unknown> =>
    (await own.read(`${collection}/${of}`, search)) ??
    // Alertmanager's API has one silence at `/silence/ID`. Reading thousands to find it would be slow.
    (await own.read(`${collection.replace(/s$/, '')}/${of}`)) ??
    itemIn(await own.read(collection), of);
  /** A busy or dead thread must not hold up a change. */
  const stateOf = (of: string): Promise<unknown> => promptOr((route.auditedState ?? find)(of), null);
  const keys = keysOf([...own.bodies(`${collection}/${id ?? 'x'}`), ...own.bodies(collection)]);
  // A PUT may set a part that the resource's own body doesn't have, such as the overrides of a rule.
  const isOwnKnown = route.body !== undefined && (keys.length === 0 || route.method === 'put');
  const known = [...keys, ...keysOf(isOwnKnown ? [route.body] : [])];
  const textOf = (state: unknown): string | null => {
    if (!isObject(state)) return null;
    const shown = Object.entries(state).filter(([key]) => known.length === 0 || known.includes(key));
    return shown.length === 0 ? null : stringify(Object.fromEntries(shown));
  };
  const sent = accessOf(route) === 'write' ? request.clone() : null;
  const before = id === null ? null : await stateOf(id);
  const response = await run();
  if (!response.ok) return response;
  const changed = inPath ?? (await idIn(response));
  const after = changed === null || route.method === 'delete' ? null : await stateOf(changed);
  const [was, is] = [textOf(before), textOf(after)];
  // Actions such as `/-/reload` and `/api/alerts/acknowledge` respond with nothing, and are named by their last segment.
  const isNew = id === null && route.method === 'post' && response.status !== 204;
  const named = isNew || id !== null || route.method === 'delete' ? collection : pathname;
  recordChange({
    action: route.method === 'delete' ? 'deleted' : isNew ? 'created' : 'changed',
    kind: named.split('/').at(-1) ?? '',
    subject: nameIn(after) ?? nameIn(before) ?? changed ?? '',
    before: was,
    after: is ?? (was === null && sent !== null ? await sentText(sent) : null),
  });
  return response;
};
