import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';

import { MARKDOWN } from './markup.ts';
import { defineReceiverType, httpUrl, line, lineTemplate, template } from './receiver-type.ts';

const MAX_BYTES = 7439;
/** These fit even if each character takes three bytes. */
const MAX_TEXT = 2000;
const MAX_TITLE = 200;

const fitted = (text: string): string => {
  const fitting = (bytes: number): number => new TextEncoder().encodeInto(text, new Uint8Array(bytes)).read;
  return fitting(MAX_BYTES) === text.length ? text : `${text.slice(0, fitting(MAX_BYTES - 3))}…`;
};

/** A room of Webex. In the file, the bot's token can also be the `authorization` of `http_config`. */
export const webex = defineReceiverType({
  kind: 'webex',
  name: 'Webex',
  settings: z.object({
    room_id: lineTemplate.min(1),
    bot_token: line.default(''),
    api_url: httpUrl.default('https://webexapis.com/v1/messages'),
    message: template,
  }),
  fields: [
    {
      name: 'room_id',
      label: { en: 'Room ID', zh: '空间 ID' },
      example: 'Y2lzY29zcGFyazovL3Vz',
      input: 'text',
    },
    {
      name: 'bot_token',
      label: { en: 'Bot token', zh: '机器人令牌' },
      example: '0123456789abcdef',
      input: 'secret',
    },
    {
      name: 'api_url',
      label: { en: 'API URL', zh: 'API 地址' },
      example: 'https://webexapis.com/v1/messages',
      input: 'url',
    },
  ],
  config: {
    key: 'webex_configs',
    sendResolved: true,
    globals: { api_url: 'webex_api_url' },
    withoutEffect: [],
    essential: ['room_id'],
  },
  request: (settings, { texts, write }) => {
    const title = `**${MARKDOWN.text(shorten(texts.title, MAX_TITLE))}**`;
    const text = write(settings.message) || [title, ...texts.lines(MAX_TEXT, MARKDOWN)].join('\n\n');
    return {
      url: settings.api_url,
      ...(settings.bot_token === '' ? {} : { authorization: `Bearer ${settings.bot_token}` }),
      body: { roomId: write.required('room_id', settings.room_id), markdown: fitted(text) },
      advice: { 401: 'check the bot token' },
    };
  },
});
