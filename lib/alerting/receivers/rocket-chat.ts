import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';
import { flag } from '#lib/model/yaml/scalar.ts';

import { MARKDOWN } from './markup.ts';
import {
  defineReceiverType,
  httpUrl,
  line,
  lineTemplate,
  template,
  unlessEmpty,
  withPath,
} from './receiver-type.ts';
import { COLORS } from './text.ts';

const MAX_TITLE = 1024;
const MAX_TEXT = 4000;

/** A channel of Rocket.Chat, by its REST API. */
export const rocketChat = defineReceiverType({
  kind: 'rocketchat',
  name: 'Rocket.Chat',
  settings: z.object({
    api_url: httpUrl,
    token_id: line.min(1),
    token: line.min(1),
    channel: lineTemplate,
    message_text: template,
    emoji: template,
    icon_url: template,
    color: template,
    title: template,
    title_link: template,
    text: template,
    image_url: template,
    thumb_url: template,
    short_fields: flag.default(false),
    fields: z.array(z.object({ title: template, value: template, short: flag.optional() })).default([]),
    actions: z.array(z.object({ type: template, text: template, url: template, msg: template })).default([]),
  }),
  fields: [
    {
      name: 'api_url',
      label: { en: 'Server URL', zh: '服务器地址' },
      example: 'https://chat.example/',
      input: 'url',
    },
    { name: 'token_id', label: { en: 'User ID', zh: '用户 ID' }, example: 'a1b2c3d4e5f6', input: 'secret' },
    {
      name: 'token',
      label: { en: 'Access token', zh: '访问令牌' },
      example: '0123456789abcdef',
      input: 'secret',
    },
    { name: 'channel', label: { en: 'Channel', zh: '频道' }, example: '#alerts', input: 'text' },
  ],
  config: {
    key: 'rocketchat_configs',
    sendResolved: false,
    globals: { api_url: 'rocketchat_api_url', token: 'rocketchat_token', token_id: 'rocketchat_token_id' },
    withoutEffect: ['link_names'],
    essential: ['channel'],
    // Alertmanager's defaults. In the form, a forgotten address must not send the token to a public server.
    resolve: ({ api_url = 'https://open.rocket.chat/', channel = '', ...others }) => ({
      ...others,
      api_url,
      channel,
    }),
  },
  request: (settings, { texts, write }) => ({
    url: withPath(settings.api_url, '/api/v1/chat.postMessage'),
    credentials: { 'x-user-id': settings.token_id, 'x-auth-token': settings.token },
    body: {
      channel: write.strict('channel', settings.channel).trim() || undefined,
      text: write(settings.message_text),
      emoji: write(settings.emoji),
      avatar: write(settings.icon_url),
      attachments: [
        {
          title: shorten(write(settings.title) ?? texts.title, MAX_TITLE),
          title_link: write(settings.title_link) ?? texts.open?.url,
          text: write(settings.text) ?? texts.lines(MAX_TEXT, MARKDOWN).join('\n'),
          color: write(settings.color) ?? COLORS[texts.tone],
          image_url: write(settings.image_url),
          thumb_url: write(settings.thumb_url),
          fields: write.all(
            unlessEmpty(
              settings.fields.map((field) => ({ ...field, short: field.short ?? settings.short_fields })),
            ),
          ),
          actions: write.all(unlessEmpty(settings.actions.map((action) => ({ ...action, type: 'button' })))),
        },
      ],
    },
    rejectionIn: (answer) =>
      /"success"\s*:\s*true/.test(answer)
        ? null
        : { reason: 'check the server URL and the channel', isTemporary: false },
  }),
});
