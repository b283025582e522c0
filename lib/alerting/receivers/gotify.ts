import { z } from 'zod';

import { MARKDOWN } from './markup.ts';
import { defineReceiverType, httpUrl, line, withPath } from './receiver-type.ts';

const MAX_TEXT = 4000;
const DEFAULT = 4;
/** From 8 on, a notification interrupts what the phone shows. */
const PRIORITIES = { critical: 8, error: 8, warning: DEFAULT, info: DEFAULT, over: DEFAULT };

/** Push notifications by Gotify (Gotify documentation, "Push messages" and "Message extras"). */
export const gotify = defineReceiverType({
  kind: 'gotify',
  name: 'Gotify',
  settings: z.object({ url: httpUrl, token: line.min(1) }),
  fields: [
    { name: 'url', label: { en: 'Server', zh: '服务器' }, example: 'https://gotify.example', input: 'url' },
    {
      name: 'token',
      label: { en: 'Application token', zh: '应用令牌' },
      example: '0123456789abcdef',
      input: 'secret',
    },
  ],
  config: { key: 'gotify_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: (settings, { texts, isLesser }) => {
    const url = texts.open?.url;
    return {
      url: withPath(settings.url, '/message'),
      authorization: `Bearer ${settings.token}`,
      body: {
        title: texts.title,
        // Two spaces at the end of a line break it.
        message: texts.lines(MAX_TEXT, MARKDOWN).join('  \n'),
        priority: isLesser ? DEFAULT : PRIORITIES[texts.tone],
        extras: {
          'client::display': { contentType: 'text/markdown' },
          'client::notification': { click: url === undefined ? undefined : { url } },
        },
      },
    };
  },
});
