import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';

import { defineReceiverType, httpUrl, line, template, unlessEmpty } from './receiver-type.ts';
import type { Updates } from './receiver-type.ts';

/** ntfy turns a message of more than 4096 bytes into an attachment. */
const MAX_TEXT = 1300;
const MAX_TITLE = 250;

const DEFAULT = 3;
const PRIORITIES = { critical: 5, error: 4, warning: DEFAULT, info: DEFAULT, over: DEFAULT };
const TAGS = { firing: 'rotating_light', resolved: 'white_check_mark' };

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
  request: (settings, { message, texts, write, isLesser }) => {
    const { pathname, search } = new URL(settings.url);
    const topic = pathname.split('/').at(-1);
    return {
      url: new URL(`.${search}`, settings.url).href, // the parameter `auth` has the credentials
      body: {
        topic,
        title: shorten(write(settings.title) ?? texts.title, MAX_TITLE),
        message: shorten(write(settings.message) ?? texts.plain(MAX_TEXT, []), MAX_TEXT),
        priority: isLesser ? DEFAULT : PRIORITIES[texts.tone],
        // The app shows a tag as an icon, which the default title has already.
        tags: settings.title === '' && texts.notice.isImported !== true ? undefined : [TAGS[message.status]],
        click: texts.open?.url,
        actions: unlessEmpty(
          texts.links.flatMap((link) =>
            link === texts.open ? [] : { action: 'view', label: link.text, url: link.url },
          ),
        ),
      },
      updates: { ...UPDATES, chat: topic },
    };
  },
});
