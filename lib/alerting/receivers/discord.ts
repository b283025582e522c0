import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';

import { MARKDOWN } from './markup.ts';
import type { Markup } from './markup.ts';
import { defineReceiverType, httpUrl, template, withParameter } from './receiver-type.ts';
import type { Updates } from './receiver-type.ts';
import { COLORS } from './text.ts';

/** Discord's limits for an embed, and for the text above it (Discord documentation, "Message"). */
const MAX_TITLE = 256;
const MAX_DESCRIPTION = 4096;
const MAX_CONTENT = 2000;
const MAX_USERNAME = 80;

/** Discord shows the backslashes in the text of a link, and makes none of a text that contains a URL. */
const MARKUP: Markup = {
  ...MARKDOWN,
  summary: (text, url) => `${MARKDOWN.text(text)} ${MARKDOWN.link('→', url)}`,
};

/** Two types of components, and a style of buttons (Discord documentation, "Component Reference"). */
const ACTION_ROW = 1;
const BUTTON = 2;
const LINK = 5;

/** Discord documentation, "Edit Webhook Message". The query stays, because it may name a thread. */
const UPDATES: Updates = {
  create: ({ url }) => ({ url: withParameter(url, 'wait', 'true') }),
  id: z.object({ id: z.string().regex(/^\d{1,20}$/) }).transform(({ id }) => id),
  update:
    (id) =>
    ({ url, body }) => ({
      method: 'PATCH',
      url: url.replace(/\/?(?=$|\?)/, `/messages/${id}`),
      body: { ...body, username: undefined, avatar_url: undefined },
    }),
};

/** A channel of Discord (Discord documentation, "Execute Webhook"). */
export const discord = defineReceiverType({
  kind: 'discord',
  name: 'Discord',
  settings: z.object({
    webhook_url: httpUrl,
    username: template,
    avatar_url: template,
    content: template,
    title: template,
    message: template,
  }),
  fields: [
    {
      name: 'webhook_url',
      label: { en: 'Discord webhook URL', zh: 'Discord webhook 地址' },
      example: 'https://discord.com/api/webhooks/1/X',
      input: 'url',
    },
  ],
  config: { key: 'discord_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: (settings, { texts, write }) => {
    const writeUpTo = (text: string, maxCharacters: number): string | undefined => {
      const written = write(text);
      return written === undefined ? undefined : shorten(written, maxCharacters);
    };
    const embed = {
      title: writeUpTo(settings.title, MAX_TITLE) ?? shorten(texts.title, MAX_TITLE),
      description:
        writeUpTo(settings.message, MAX_DESCRIPTION) ?? texts.lines(MAX_DESCRIPTION, MARKUP).join('\n'),
      color: Number.parseInt(COLORS[texts.tone].slice(1), 16),
    };
    const body = {
      username: writeUpTo(settings.username, MAX_USERNAME),
      avatar_url: writeUpTo(settings.avatar_url, MAX_CONTENT),
      content: writeUpTo(settings.content, MAX_CONTENT),
      embeds: [embed],
    };
    return {
      url: settings.webhook_url,
      body,
      withButton: texts.button(
        ({ text: label, url }) => ({
          // Without it, Discord ignores the components of a webhook that belongs to no application.
          url: withParameter(settings.webhook_url, 'with_components', 'true'),
          body: {
            ...body,
            components: [{ type: ACTION_ROW, components: [{ type: BUTTON, style: LINK, label, url }] }],
          },
        }),
        settings.message,
      ),
      updates: UPDATES,
    };
  },
});
