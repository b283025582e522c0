import { z } from 'zod';

import { linkTarget } from './markup.ts';
import type { Markup } from './markup.ts';
import { defineReceiverType, httpUrl, line, withParameter } from './receiver-type.ts';
import type { Updates } from './receiver-type.ts';
import type { Link } from './text.ts';

/** The maximum size of a message is 32 kB. Longer texts are folded. */
const MAX_TEXT = 4000;

/** `<`, `>` and `|` write links and mentions. */
const plain = (text: string): string => text.replace(/[<>|]/g, ' ');
const MARKUP: Markup = { text: plain, link: (text, url) => `<${linkTarget(url)}|${plain(text)}>` };

/** A card that has only a button. It is shown below the text. */
const cardFor = ({ text, url }: Link): object => {
  const buttons = [{ text, onClick: { openLink: { url } } }];
  return { cardId: 'respond', card: { sections: [{ widgets: [{ buttonList: { buttons } }] }] } };
};

/** A webhook can't edit a message, but it can reply in its thread (Google Chat API, `spaces.messages.create`). */
const UPDATES: Updates = {
  id: z.object({ thread: z.object({ name: line }) }).transform(({ thread }) => thread.name),
  update:
    (name) =>
    ({ url, body }) => ({
      url: withParameter(url, 'messageReplyOption', 'REPLY_MESSAGE_FALLBACK_TO_NEW_THREAD'),
      body: { ...body, thread: { name } },
    }),
};

/** A space of Google Chat (Google Chat documentation, "Incoming webhooks"). */
export const googleChat = defineReceiverType({
  kind: 'googlechat',
  name: 'Google Chat',
  settings: z.object({ webhook_url: httpUrl }),
  fields: [
    {
      name: 'webhook_url',
      label: { en: 'Google Chat webhook URL', zh: 'Google Chat webhook 地址' },
      example: 'https://chat.googleapis.com/v1/spaces/X/messages?key=K&token=T',
      input: 'url',
    },
  ],
  config: { key: 'googlechat_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: (settings, { texts }) => {
    const text = [`*${plain(texts.title)}*`, ...texts.lines(MAX_TEXT, MARKUP)].join('\n');
    return {
      url: settings.webhook_url,
      body: { text },
      withButton: texts.button((link) => ({ body: { text, cardsV2: [cardFor(link)] } })),
      updates: UPDATES,
    };
  },
});
