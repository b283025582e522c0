import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';
import { flag } from '#lib/model/yaml/scalar.ts';

import { messageSeverity } from '../notify/message-severity.ts';
import { PLAIN } from './markup.ts';
import {
  defineReceiverType,
  httpUrl,
  lineTemplate,
  template,
  unlessEmpty,
  withParameter,
  withPath,
} from './receiver-type.ts';
import type { Writer } from './writer.ts';

/** Limits of the fields of an alert (Opsgenie documentation, "Alert API"). */
const MAX_MESSAGE = 130;
const MAX_DESCRIPTION = 15_000;
/** The description repeats the title, since `message` may cut it. */
const MAX_TITLE = 1000;

const PRIORITIES = { critical: 'P1', error: undefined, warning: 'P3', info: 'P5' };

const commaSeparated = (text = ''): string[] =>
  text
    .split(',')
    .map((item) => item.trim())
    .filter(Boolean);

const responder = z.object({ id: template, name: template, username: template, type: template });

/** None if the templates name nobody for this message. The type `teams` has a list of names. */
const respondersOf = (settings: z.infer<typeof responder>, write: Writer): object[] => {
  const [id, name, username, type] = [settings.id, settings.name, settings.username, settings.type].map(
    (text) => write.strict('responders', text).trim() || undefined,
  );
  if (type?.toLowerCase() === 'teams')
    return commaSeparated(name).map((team) => ({ name: team, type: 'team' }));
  return (id ?? name ?? username) === undefined ? [] : [{ id, name, username, type: type?.toLowerCase() }];
};

/** Alerts of Opsgenie and Jira Service Management. */
export const opsgenie = defineReceiverType({
  kind: 'opsgenie',
  name: 'Opsgenie',
  isPager: true,
  settings: z.object({
    api_key: lineTemplate.min(1),
    api_url: httpUrl.default('https://api.opsgenie.com/'),
    message: template,
    description: template,
    source: template,
    note: template,
    tags: template,
    entity: template,
    priority: template,
    details: z.record(z.string(), z.string()).default({}),
    responders: z.array(responder).default([]),
    actions: template,
    update_alerts: flag.default(false),
  }),
  fields: [
    {
      name: 'api_key',
      label: { en: 'API key', zh: 'API 密钥' },
      example: '0123456789abcdef',
      input: 'secret',
    },
    {
      name: 'api_url',
      label: { en: 'API server', zh: 'API 服务器' },
      example: 'https://api.eu.opsgenie.com/',
      input: 'url',
    },
  ],
  config: {
    key: 'opsgenie_configs',
    sendResolved: true,
    globals: { api_key: 'opsgenie_api_key', api_url: 'opsgenie_api_url' },
    withoutEffect: [],
    essential: ['api_key', 'responders'],
  },
  request: (settings, { message, texts, write, dedupKey }) => {
    const alias = dedupKey;
    const source = write(settings.source) ?? 'Quorate';
    const alerts = withPath(settings.api_url, '/v2/alerts');
    const urlOf = (part: string): string =>
      withParameter(withPath(alerts, `/${alias}/${part}`), 'identifierType', 'alias');
    const authorization = `GenieKey ${write.required('api_key', settings.api_key)}`;
    if (message.status === 'resolved') return { url: urlOf('close'), authorization, body: { source } };
    const written = {
      message: shorten(write(settings.message)?.trim() || texts.pageTitle, MAX_MESSAGE),
      description: shorten(
        write(settings.description) ??
          [texts.pageTitle, ...texts.lines(MAX_DESCRIPTION - MAX_TITLE, PLAIN)].join('\n'),
        MAX_DESCRIPTION,
      ),
    };
    return {
      url: alerts,
      authorization,
      followUps: settings.update_alerts
        ? Object.entries(written).map(([name, text]) => ({
            method: 'PUT',
            url: urlOf(name),
            body: { [name]: text },
          }))
        : [],
      body: {
        alias,
        source,
        ...written,
        note: write(settings.note),
        entity: write(settings.entity),
        tags: commaSeparated(write(settings.tags)),
        actions: unlessEmpty(commaSeparated(write(settings.actions))),
        priority: write(settings.priority)?.trim() || PRIORITIES[messageSeverity(message)],
        responders: settings.responders.flatMap((each) => respondersOf(each, write)),
        details: {
          ...message.commonLabels,
          ...Object.fromEntries(
            Object.entries(settings.details).map(([name, text]) => [name, write(text) ?? '']),
          ),
        },
      },
    };
  },
});
