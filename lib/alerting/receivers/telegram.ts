import { toMarkup } from '#lib/model/strings/markup.ts';
import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';
import { flag, numeric } from '#lib/model/yaml/scalar.ts';

import { HTML } from './markup.ts';
import { defineReceiverType, httpUrl, line, template } from './receiver-type.ts';
import type { Updates } from './receiver-type.ts';

/** The maximum length of a message, after Telegram has parsed its markup. */
const MAX_TEXT = 4096;
const MAX_TITLE = 300;
/** The maximum size with the markup. */
const MAX_BYTES = 32_768;

/** What a template wrote, if Telegram would take its length. Markup can't be cut, since all of it must be closed. */
const fitting = (text: string | undefined, parseMode: string): string | undefined => {
  if (text === undefined || text.trim() === '') return undefined;
  if (parseMode === '') return shorten(text, MAX_TEXT);
  if (Buffer.byteLength(text) > MAX_BYTES) return undefined;
  const shown = parseMode === 'HTML' ? text.replace(/<[^<>]*>/g, '').replace(/&#?\w+;/g, '&') : text;
  return Array.from(shown).length <= MAX_TEXT ? text : undefined;
};

/** Telegram Bot API, `editMessageText`. */
const UPDATES: Updates = {
  id: z
    .object({ result: z.object({ message_id: z.int() }) })
    .transform(({ result }) => String(result.message_id)),
  unchanged: /message is not modified/,
  update:
    (id) =>
    ({ url, body }) => ({
      url: url.replace(/sendMessage$/, 'editMessageText'),
      body: {
        ...body,
        message_id: Number(id),
        message_thread_id: undefined,
        disable_notification: undefined,
      },
    }),
};

/** A chat, group or channel that a Telegram bot writes to (Telegram Bot API, `sendMessage`). */
export const telegram = defineReceiverType({
  kind: 'telegram',
  name: 'Telegram',
  settings: z.object({
    bot_token: line.min(1),
    chat_id: z.union([line.min(1), z.int()]),
    api_url: httpUrl.default('https://api.telegram.org'),
    message_thread_id: numeric(z.int()).optional(),
    message: template,
    parse_mode: z.enum(['HTML', 'Markdown', 'MarkdownV2', '']).default('HTML'),
    disable_notifications: flag.default(false),
  }),
  fields: [
    {
      name: 'chat_id',
      label: { en: 'Chat ID, or @name of a channel', zh: '会话 ID 或频道的 @名称' },
      example: '-1001234567890',
      input: 'text',
    },
    {
      name: 'bot_token',
      label: { en: 'Bot token', zh: '机器人令牌' },
      example: '123456:ABC-DEF',
      input: 'secret',
    },
    {
      name: 'api_url',
      label: { en: 'API server', zh: 'API 服务器' },
      example: 'https://api.telegram.org',
      input: 'url',
    },
  ],
  config: {
    key: 'telegram_configs',
    sendResolved: true,
    globals: { api_url: 'telegram_api_url', bot_token: 'telegram_bot_token' },
    withoutEffect: [],
  },
  rateLimits: [{ messages: 20, perMs: 60_000 }],
  request: (settings, { texts, write }) => {
    const mode = settings.parse_mode;
    const written = fitting(mode === 'HTML' ? write.html(settings.message) : write(settings.message), mode);
    const title = `<b>${toMarkup(shorten(texts.title, MAX_TITLE))}</b>`;
    const standard = {
      text: [title, ...texts.lines(MAX_TEXT - 2 * MAX_TITLE, HTML)].join('\n'),
      parse_mode: 'HTML',
    };
    const body = {
      chat_id: settings.chat_id,
      message_thread_id: settings.message_thread_id,
      ...(written === undefined ? standard : { text: written, parse_mode: mode || undefined }),
      link_preview_options: { is_disabled: true },
      disable_notification: settings.disable_notifications,
    };
    return {
      url: `${settings.api_url.replace(/\/$/, '')}/bot${settings.bot_token}/sendMessage`,
      body,
      withButton: texts.button(
        (link) => ({ body: { ...body, reply_markup: { inline_keyboard: [[link]] } } }),
        settings.message,
      ),
      fallback: written === undefined ? undefined : { body: { ...body, ...standard } },
      updates: { ...UPDATES, chat: `${settings.chat_id}/${settings.message_thread_id ?? ''}` },
    };
  },
});
