import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';

import { MARKDOWN } from './markup.ts';
import { defineReceiverType, httpUrl, template } from './receiver-type.ts';

/** Teams rejects messages above 28 KB. A character takes up to 3 bytes, and the card itself some 500. */
const MAX_TEXT = 8000;
const MAX_TITLE = 500;

const TITLE_COLORS = {
  critical: 'Attention',
  error: 'Attention',
  warning: 'Warning',
  info: 'Accent',
  over: 'Good',
};

/**
 * A workflow of Microsoft Teams that posts webhook messages to a channel (Microsoft documentation, "Create incoming
 * webhooks with Workflows for Microsoft Teams").
 */
export const msTeams = defineReceiverType({
  kind: 'msteams',
  name: 'Microsoft Teams',
  settings: z.object({ webhook_url: httpUrl, title: template, text: template }),
  fields: [
    {
      name: 'webhook_url',
      label: { en: 'Teams workflow URL', zh: 'Teams 工作流地址' },
      example: 'https://prod-1.westeurope.logic.azure.com/workflows/X',
      input: 'url',
    },
  ],
  config: { key: 'msteamsv2_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: (settings, { texts, write }) => {
    const title = write(settings.title) ?? texts.title;
    // An empty line ends a paragraph. Single line breaks are ignored.
    const text = write(settings.text) ?? texts.lines(MAX_TEXT, MARKDOWN).join('\n\n');
    const content = {
      $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
      type: 'AdaptiveCard',
      version: '1.2',
      body: [
        {
          type: 'TextBlock',
          text: shorten(title, MAX_TITLE),
          size: 'Medium',
          weight: 'Bolder',
          color: TITLE_COLORS[texts.tone],
          wrap: true,
        },
        { type: 'TextBlock', text: shorten(text, MAX_TEXT), wrap: true },
      ],
      actions: [texts.acknowledge ?? [], texts.open ?? []]
        .flat()
        .map((link) => ({ type: 'Action.OpenUrl', title: link.text, url: link.url })),
      msteams: { width: 'Full' },
    };
    return {
      url: settings.webhook_url,
      body: {
        type: 'message',
        attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }],
      },
    };
  },
});
