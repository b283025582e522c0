import { z } from 'zod';

import { messageSeverity } from '../notify/message-severity.ts';
import { defineReceiverType, httpUrl, line, template } from './receiver-type.ts';
import type { Updates } from './receiver-type.ts';
import { ACKNOWLEDGE, alertsLink, plainLines, shorten, titleOf } from './text.ts';

/** ntfy turns a message of more than 4096 bytes into an attachment. */
const MAX_TEXT = 1300;
const MAX_TITLE = 250;

const DEFAULT = 3;
const PRIORITIES = { critical: 5, error: 4, warning: DEFAULT, info: DEFAULT };

/** A notification replaces the one whose id is its sequence id. Servers before 2.16 ignore that and show both. */
const UPDATES: Updates = {
  id: z.object({ id: line }).transform(({ id }) => id),
  update:
    (id) =>
    ({ body }) => ({ body: { ...body, sequence_id: id } }),
};

/** Push notifications on phones and desktops by ntfy (ntfy documentation, "Publish as JSON"). */
export const ntfy = defineReceiverType({
  kind: 'ntfy',
  name: 'ntfy',
  settings: z.object({
    url: httpUrl.refine(
      (text) => URL.parse(text)?.pathname.endsWith('/') !== true,
      'must end in a topic. Example: https://ntfy.sh/my-alerts',
    ),
    title: template,
    message: template,
  }),
  fields: [
    {
      name: 'url',
      label: { en: 'Topic URL', zh: '主题地址' },
      example: 'https://ntfy.sh/my-alerts',
      input: 'url',
    },
  ],
  config: { key: 'ntfy_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: (settings, message, write) => {
    const isFiring = message.status === 'firing';
    const { pathname, search } = new URL(settings.url);
    const topic = pathname.split('/').at(-1);
    return {
      url: new URL(`.${search}`, settings.url).href, // the parameter `auth` has the credentials
      body: {
        topic,
        title: shorten(write(settings.title) ?? titleOf(message), MAX_TITLE),
        message: shorten(write(settings.message) ?? plainLines(message, MAX_TEXT).join('\n'), MAX_TEXT),
        priority: isFiring ? PRIORITIES[messageSeverity(message)] : DEFAULT,
        tags: [isFiring ? 'rotating_light' : 'white_check_mark'],
        click: alertsLink(message),
        actions:
          message.acknowledgeURL === undefined
            ? undefined
            : [{ action: 'view', label: ACKNOWLEDGE, url: message.acknowledgeURL }],
      },
      updates: { ...UPDATES, chat: topic },
    };
  },
});
