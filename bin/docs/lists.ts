import { SCOPE_PERMISSIONS } from '#lib/accounts/principal.ts';
import { builtinGroups, declarationOf, limitRules } from '#lib/alerting/rules/builtin-rules.ts';
import { routes } from '#lib/engine/api/routes.ts';
import { accessOf } from '#lib/http/route.ts';
import type { Access, Description } from '#lib/http/route.ts';
import en from '#lib/messages/en.json' with { type: 'json' };
import { EVENT_KINDS, SEVERITIES } from '#lib/model/event.ts';
import { ROLE_PERMISSIONS } from '#lib/model/rights/principal.ts';
import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';
import { formatDuration } from '#lib/model/time.ts';
import { systemOf, SYSTEMS } from '#lib/systems/registry.ts';

import { code, codes, page, table } from './markdown.ts';
import { checkMeanings, MEANINGS } from './meanings.ts';
import { pageOf } from './systems.ts';

export const withRunbook = (alert: string): string =>
  RUNBOOKS.some((name) => name === alert) ? `[${alert}](runbooks.md#${alert.toLowerCase()})` : alert;

export const alertsPage = (): string =>
  page('Built-in alerts', [
    'The general rules are active from the start, and those of a system while it is monitored. See [Rules](../rules.md#built-in-alerts) for what their messages say, and [Series](series.md) for what they read.',
    ...builtinGroups(new Set(SYSTEMS.map(({ id }) => id))).flatMap(({ name, intervalMs, rules }) => {
      const system = systemOf(name);
      const more = system === null ? '' : ` See also [${system.name}](../systems/${pageOf(name)}).`;
      return [
        `## ${system?.name ?? (name === limitRules.name ? 'Limits' : 'General')}`,
        `Evaluated every ${formatDuration(intervalMs)}.${more}`,
        table(
          ['Alert', 'Severity', 'For', 'Summary', 'Expression'],
          rules
            .filter((rule) => rule.kind === 'alert')
            .map((rule) => [
              withRunbook(rule.name),
              declarationOf(rule)?.isWarningAmongPeers === true
                ? '[critical or warning](../rules.md#severities)'
                : (rule.labels.severity ?? ''),
              formatDuration(rule.forMs),
              (rule.annotations.summary ?? '').replaceAll(
                /\{\{ (?:\w+ )?\$(?:labels\.)?(\w+)[^}]*\}\}/g,
                '_$1_',
              ),
              code(rule.expr),
            ]),
        ),
      ];
    }),
  ]);

export const runbooksPage = (): string =>
  page('Runbooks', [
    'What to do when a general built-in alert fires. Quorate shows the same at `/runbooks`, where the `runbook_url` of each alert leads. Set `self.external_url` so that messages have a link that opens from other machines.',
    ...RUNBOOKS.flatMap((name) => [`## ${name}`, en[`runbook.${name}`]]),
  ]);

export const eventsPage = (): string => {
  checkMeanings('events', EVENT_KINDS);
  return page('Events', [
    `Quorate records changes as events. \`GET /api/events?kind=node.down,leader.elected\` lists them, and also filters by \`cluster\`, \`node\`, \`from\` and \`to\`. Each has a time, a title and a severity: ${codes(SEVERITIES)}. A release may add kinds, so ignore those that you don’t know.`,
    table(
      ['Kind', 'Meaning'],
      EVENT_KINDS.map((kind) => [code(kind), MEANINGS.events[kind] ?? '']),
    ),
  ]);
};

const holders = (permission: string): string => {
  const among = (all: Readonly<Record<string, readonly string[]>>): string =>
    codes(Object.keys(all).filter((name) => all[name]?.includes(permission)));
  return `Roles: ${among(ROLE_PERMISSIONS)}. Scopes of tokens: ${among(SCOPE_PERMISSIONS)}`;
};

const ACCESS: Readonly<Record<Access, string>> = {
  read: holders('read'),
  ingest: holders('ingest'),
  write: holders('write'),
  administer: holders('administer'),
  open: 'Everybody, without logging in',
  user: 'Everybody with an account',
  site: 'A site, with its own token',
  observer: 'An observer, with its own token',
  loopback: 'Those who may write, but only on Quorate’s machine',
  push: 'Senders that a push job accepts',
  embed: 'Also the sites that may [embed panels](../embeds.md)',
};

const routeRow = (route: Description): string[] => [
  code(`${route.method.toUpperCase()} ${route.path}`),
  `${code(accessOf(route))}${route.isByCluster === true ? ' ¹' : ''}${route.isForClusterEditors === true ? ' ²' : ''}`,
  route.summary ?? '',
];

export const apiPage = (): string =>
  page('API', [
    'A running Quorate describes all parameters, bodies and responses at `/api/openapi.json`. Add `?at=2026-01-31T12:00:00Z` to read the past; `/api/stream` sends live updates as server-sent events. `/api/v1` is the API of Prometheus, and `/api/v2` has those of Alertmanager and Zipkin.',
    '## Permissions',
    'If Quorate has [accounts](../accounts.md), send an API token as `Authorization: Bearer TOKEN`.',
    table(
      ['Permission', 'Who has it'],
      Object.entries(ACCESS).map(([name, who]) => [code(name), who]),
    ),
    '¹ Also for tokens that are limited to one cluster. ² Also for editors of the clusters that the change concerns.',
    '## Routes',
    table(
      ['Route', 'Permission', 'Purpose'],
      routes
        .filter(({ summary }) => summary !== null)
        .toSorted((a, b) => a.path.localeCompare(b.path, 'en'))
        .map(routeRow),
    ),
  ]);
