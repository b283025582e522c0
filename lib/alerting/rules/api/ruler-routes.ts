import 'server-only';

import { z } from 'zod';

import { live } from '#lib/alerting/api/services.ts';
import { Problem, problemOf, retryHeaders } from '#lib/http/problem.ts';
import { parsed, textOf } from '#lib/http/request.ts';
import type { Description, Route } from '#lib/http/route.ts';
import { NameSchema } from '#lib/http/schema.ts';

import { namespaceOf } from '../rule.ts';
import type { RuleGroup } from '../rule.ts';
import { groupToYaml, namespacesToYaml } from '../to-yaml.ts';
import {
  applyEdits,
  assertFolder,
  currentGroups,
  editOf,
  matchDrafts,
  settingsEdits,
} from './rule-changes.ts';
import { acceptedGroups } from './rule-import.ts';

/** The ruler's configuration API (Grafana Mimir documentation, "HTTP API", "Ruler"). A namespace is a folder. */

/** Grafana compares these two messages to tell a ruler from a server without one. */
const NO_GROUPS = 'no rule groups found';
const NO_GROUP = 'group does not exist';

const YAML = 'application/yaml';
const NO_STORE = { 'cache-control': 'no-store' };

interface Place {
  readonly namespace?: string;
  readonly group?: string;
}

/** A route whose errors are plain text. */
const rulerRoute = (
  description: Omit<Description, 'query' | 'body'>,
  handle: (place: Place, request: Request) => Promise<Response>,
): Route => ({
  ...description,
  run: (request, params) =>
    handle(params, request).catch((cause: unknown) => {
      const { status, body } = problemOf(cause);
      const headers = { 'content-type': 'text/plain; charset=utf-8', ...NO_STORE, ...retryHeaders(status) };
      return new Response(`${body.message}\n`, { status, headers });
    }),
});

const read = (path: string, summary: string, handle: (place: Place) => Promise<string>): Route =>
  rulerRoute(
    { method: 'get', path, summary, answer: YAML },
    async (place) => new Response(await handle(place), { headers: { 'content-type': YAML, ...NO_STORE } }),
  );

/** Changes wait for each other. Otherwise two requests for a new group would both create its rules. */
let lastChange: Promise<unknown> = Promise.resolve();
const inTurn = (work: () => Promise<void>): Promise<void> => {
  const next = lastChange.then(work);
  lastChange = next.catch(() => undefined);
  return next;
};

const change = (
  method: 'post' | 'delete',
  path: string,
  summary: string,
  handle: (place: Place, body: string) => Promise<void>,
): Route =>
  rulerRoute(
    {
      method,
      path,
      summary,
      status: 202,
      isSelfAudited: true,
      answer: z.object({ status: z.literal('success') }),
    },
    async (place, request) => {
      const body = method === 'post' ? await textOf(request) : '';
      await inTurn(() => handle(place, body));
      return Response.json(
        { status: 'success', data: null, errorType: '', error: '' },
        { status: 202, headers: NO_STORE },
      );
    },
  );

/** The groups of the UI at a place. Others aren't listed, because a client that synchronizes would try to delete them. */
const within = (groups: readonly RuleGroup[], { namespace, group: name }: Place): RuleGroup[] =>
  groups.filter(
    (group) =>
      group.source === 'ui' &&
      (namespace ?? namespaceOf(group)) === namespaceOf(group) &&
      (name ?? group.name) === group.name,
  );

/** The API doesn't know disabled rules. */
const listed = async (place: Place): Promise<RuleGroup[]> =>
  within(await currentGroups(), place).filter(({ rules }) => rules.some(({ enabled }) => enabled));

const defaultMs = async (): Promise<number> => (await live().rules.defaults()).intervalMs;

/** Rules without a folder are in the namespace `ui`. */
const folderOf = ({ namespace = '' }: Place, groups: readonly RuleGroup[]): string => {
  const folder = namespace === 'ui' ? '' : parsed(NameSchema, namespace, 'namespace');
  assertFolder(folder, groups);
  return folder;
};

/** Replaces the rules of a group. Disabled rules that the new group doesn't name stay, because its author couldn't see them. */
const setGroup = async (place: Place, text: string): Promise<void> => {
  const engine = live();
  const defaults = await engine.rules.defaults();
  const [given] = acceptedGroups(await engine.ruleSandbox.run((rules) => rules.readGroup(text, defaults)));
  if (given === undefined || given.rules.length === 0)
    throw new Problem('bad-request', 'the rule group has no rules; add one, or delete the group');
  const groups = await currentGroups();
  const folder = folderOf(place, groups);
  const matches = matchDrafts(
    given.rules.map((rule) => ({ ...rule, folder })),
    groups,
  );
  const kept = new Set(matches.map(({ rule }) => rule));
  const removed = within(groups, { ...place, group: given.name })
    .flatMap(({ rules }) => rules)
    .filter((rule) => rule.enabled && !kept.has(rule));
  await applyEdits(
    groups,
    [...matches.flatMap(({ edit }) => edit ?? []), ...removed.map((rule) => editOf(rule, 'deleted'))],
    await settingsEdits(folder, given.name, given),
  );
};

const remove = async (place: Place): Promise<void> => {
  const groups = await currentGroups();
  folderOf(place, groups);
  const rules = within(groups, place).flatMap((group) => group.rules);
  if (rules.length === 0)
    throw new Problem('not-found', place.group === undefined ? 'group namespace does not exist' : NO_GROUP);
  await applyEdits(
    groups,
    rules.map((rule) => editOf(rule, 'deleted')),
  );
};

export const rulerRoutes: readonly Route[] = [
  read('/config/v1/rules', 'Editable rule groups by namespace, as in Mimir', async (place) =>
    namespacesToYaml(await listed(place), await defaultMs()),
  ),
  read('/config/v1/rules/{namespace}', 'The rule groups of a namespace', async (place) => {
    const groups = await listed(place);
    if (groups.length === 0) throw new Problem('not-found', NO_GROUPS);
    return namespacesToYaml(groups, await defaultMs());
  }),
  read('/config/v1/rules/{namespace}/{group}', 'One rule group', async (place) => {
    const [group] = await listed(place);
    if (group === undefined) throw new Problem('not-found', NO_GROUP);
    return groupToYaml(group, await defaultMs());
  }),
  change(
    'post',
    '/config/v1/rules/{namespace}',
    'Create or replace the rule group in the YAML body',
    setGroup,
  ),
  change('delete', '/config/v1/rules/{namespace}', 'Delete the rule groups of a namespace', remove),
  change('delete', '/config/v1/rules/{namespace}/{group}', 'Delete a rule group', remove),
];
