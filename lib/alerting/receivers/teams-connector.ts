import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';

import { MARKDOWN } from './markup.ts';
import { defineReceiverType, httpUrl, template } from './receiver-type.ts';
import type { Rejection } from './receiver-type.ts';
import { COLORS } from './text.ts';

/** Teams rejects messages above 28 KB, and a character takes up to 3 bytes. */
const MAX_TEXT = 7500;
const MAX_TITLE = 500;

/** A connector responds with 200 even if Teams refused the message. */
const rejectionIn = (answer: string): Rejection | null => {
  const status = /returned HTTP error (\d{3})/.exec(answer)?.[1];
  return status === undefined
    ? null
    : { reason: `error ${status}`, isTemporary: status === '429' || status.startsWith('5') };
};

/** An Office 365 connector of Microsoft Teams, the predecessor of workflows. */
export const teamsConnector = defineReceiverType({
  kind: 'teamsconnector',
  name: 'Teams connector',
  settings: z.object({ webhook_url: httpUrl, title: template, summary: template, text: template }),
  fields: [
    {
      name: 'webhook_url',
      label: { en: 'Teams connector URL', zh: 'Teams 连接器地址' },
      example: 'https://example.webhook.office.com/webhookb2/X',
      input: 'url',
    },
  ],
  config: { key: 'msteams_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: (settings, { texts, write }) => ({
    url: settings.webhook_url,
    body: {
      '@context': 'http://schema.org/extensions',
      type: 'MessageCard',
      themeColor: COLORS[texts.tone].slice(1),
      title: shorten(write(settings.title) ?? texts.title, MAX_TITLE),
      summary: shorten(write(settings.summary) ?? texts.title, MAX_TITLE),
      text: shorten(write(settings.text) ?? texts.lines(MAX_TEXT, MARKDOWN).join('\n\n'), MAX_TEXT),
    },
    rejectionIn,
  }),
});
