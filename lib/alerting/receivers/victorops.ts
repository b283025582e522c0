import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';

import { messageSeverity } from '../notify/message-severity.ts';
import { PLAIN } from './markup.ts';
import { defineReceiverType, httpUrl, line, lineTemplate, template, withPath } from './receiver-type.ts';

const API_URL = 'https://alert.victorops.com/integrations/generic/20131114/alert/';
const MAX_MESSAGE = 20_480;
const MAX_TITLE = 1000;
const TYPES = { critical: 'CRITICAL', error: 'CRITICAL', warning: 'WARNING', info: 'INFO' };

const RESERVED = [
  'routing_key',
  'message_type',
  'state_message',
  'entity_display_name',
  'monitoring_tool',
  'entity_id',
  'entity_state',
];

/** The REST endpoint of VictorOps (Splunk On-Call). */
export const victorOps = defineReceiverType({
  kind: 'victorops',
  name: 'VictorOps',
  isPager: true,
  settings: z.object({
    api_key: line.min(1),
    routing_key: lineTemplate.min(1),
    api_url: httpUrl.default(API_URL),
    message_type: template,
    entity_display_name: template,
    state_message: template,
    monitoring_tool: template,
    custom_fields: z
      .record(z.string(), z.string())
      .refine((fields) => !RESERVED.some((name) => name in fields), `must not set ${RESERVED.join(', ')}`)
      .default({}),
  }),
  fields: [
    {
      name: 'api_key',
      label: { en: 'API key', zh: 'API 密钥' },
      example: '0123456789abcdef',
      input: 'secret',
    },
    { name: 'routing_key', label: { en: 'Routing key', zh: '路由键' }, example: 'database', input: 'text' },
    { name: 'api_url', label: { en: 'API URL', zh: 'API 地址' }, example: API_URL, input: 'url' },
  ],
  config: {
    key: 'victorops_configs',
    sendResolved: true,
    globals: { api_key: 'victorops_api_key', api_url: 'victorops_api_url' },
    withoutEffect: [],
    essential: ['routing_key'],
  },
  request: (settings, { message, texts, write, dedupKey }) => {
    const keys = [settings.api_key, write.required('routing_key', settings.routing_key)];
    const type = write(settings.message_type);
    const usual = texts.notice.isImported === true ? 'CRITICAL' : TYPES[messageSeverity(message)];
    const firingType = type === 'INFO' || type === 'WARNING' || type === 'CRITICAL' ? type : usual;
    return {
      url: withPath(settings.api_url, `/${keys.map(encodeURIComponent).join('/')}`),
      body: {
        ...Object.fromEntries(
          Object.entries(settings.custom_fields).map(([name, text]) => [name, write(text) ?? '']),
        ),
        message_type: message.status === 'resolved' ? 'RECOVERY' : firingType,
        entity_id: dedupKey,
        entity_display_name: write(settings.entity_display_name) ?? texts.pageTitle,
        state_message: shorten(
          write(settings.state_message) ??
            [texts.pageTitle, ...texts.lines(MAX_MESSAGE - MAX_TITLE, PLAIN)].join('\n'),
          MAX_MESSAGE,
        ),
        monitoring_tool: write(settings.monitoring_tool) ?? 'Quorate',
      },
    };
  },
});
