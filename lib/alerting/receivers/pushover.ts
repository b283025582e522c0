import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { parseDuration } from '#lib/model/time.ts';
import { parseGoDuration } from '#lib/model/units/go-duration.ts';

import { defineReceiverType, httpUrl, lineTemplate, template } from './receiver-type.ts';

const MAX_TITLE = 250;
const MAX_MESSAGE = 1024;
const EMERGENCY = 2;
const HIGH = 1;
const NORMAL = 0;
const PRIORITIES = { critical: EMERGENCY, error: EMERGENCY, warning: NORMAL, info: NORMAL, over: NORMAL };

const msOf = (text: string): number | null => parseGoDuration(text) ?? parseDuration(text);
const duration = z.string().refine((text) => msOf(text) !== null, 'isn’t a duration. Example: 90s');
const seconds = (text: string): number => Math.round((msOf(text) ?? 0) / 1000);

/** Push notifications on phones. Those of critical alerts repeat until somebody confirms them (Pushover, "Message API"). */
export const pushover = defineReceiverType({
  kind: 'pushover',
  name: 'Pushover',
  settings: z.object({
    user_key: lineTemplate.min(1),
    token: lineTemplate.min(1),
    api_url: httpUrl.default('https://api.pushover.net/1/messages.json'),
    title: template,
    message: template,
    url: template,
    url_title: template,
    device: template,
    sound: template,
    priority: template,
    retry: duration.default('1m'),
    expire: duration.default('1h'),
    ttl: duration.default('0s'),
    monospace: flag.default(false),
    html: flag.default(false),
  }),
  fields: [
    {
      name: 'user_key',
      label: { en: 'User or group key', zh: '用户或群组密钥' },
      example: '0123456789abcdef',
      input: 'secret',
    },
    {
      name: 'token',
      label: { en: 'Application token', zh: '应用令牌' },
      example: '0123456789abcdef',
      input: 'secret',
    },
    {
      name: 'api_url',
      label: { en: 'API server', zh: 'API 服务器' },
      example: 'https://api.pushover.net/1/messages.json',
      input: 'url',
    },
  ],
  config: {
    key: 'pushover_configs',
    sendResolved: true,
    globals: {},
    withoutEffect: [],
    essential: ['user_key', 'token'],
  },
  request: (settings, { texts, write, isLesser }) => {
    const usual = PRIORITIES[texts.tone];
    // An emergency would ring again for somebody who has confirmed the outage.
    const given = Number(write(settings.priority) ?? (isLesser ? Math.min(usual, HIGH) : usual));
    const priority = Number.isInteger(given) ? given : NORMAL;
    const button = (settings.message === '' ? undefined : texts.acknowledge) ?? texts.open;
    // Pushover refuses an empty message.
    const text =
      (settings.html ? write.html(settings.message) : write(settings.message))?.trim() || undefined;
    return {
      url: settings.api_url,
      body: {
        user: write.required('user_key', settings.user_key),
        token: write.required('token', settings.token),
        title: shorten(write(settings.title) ?? texts.title, MAX_TITLE),
        message: shorten(
          text ??
            texts.plain(
              MAX_MESSAGE,
              texts.links.filter((link) => link !== button),
            ),
          MAX_MESSAGE,
        ),
        url: write(settings.url) ?? button?.url,
        url_title: write(settings.url_title) ?? button?.text,
        device: write(settings.device),
        sound: write(settings.sound),
        html: settings.html && text !== undefined ? 1 : undefined,
        monospace: settings.monospace ? 1 : undefined,
        ttl: seconds(settings.ttl) || undefined,
        priority,
        ...(priority === EMERGENCY
          ? { retry: seconds(settings.retry), expire: seconds(settings.expire) }
          : {}),
      },
    };
  },
});
