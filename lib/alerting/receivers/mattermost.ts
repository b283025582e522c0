import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';
import { flag } from '#lib/model/yaml/scalar.ts';

import { MARKDOWN } from './markup.ts';
import { defineReceiverType, httpUrl, template, unlessEmpty } from './receiver-type.ts';

/** A post may have 16,383 characters, with the title and the bullets. */
const MAX_TEXT = 15_000;

/** Mattermost documentation, "Message attachments". */
const attachment = z.object({
  fallback: template,
  color: template,
  pretext: template,
  author_name: template,
  author_link: template,
  author_icon: template,
  title: template,
  title_link: template,
  thumb_url: template,
  image_url: template,
  footer: template,
  footer_icon: template,
  fields: z.array(z.object({ title: template, value: template, short: flag.optional() })).optional(),
});

/** A channel of Mattermost (Mattermost documentation, "Incoming webhooks"). */
export const mattermost = defineReceiverType({
  kind: 'mattermost',
  name: 'Mattermost',
  settings: z.object({
    webhook_url: httpUrl,
    channel: template,
    username: template,
    icon_url: template,
    icon_emoji: template,
    text: template,
    type: template,
    ...attachment.shape,
    attachments: z.array(attachment.extend({ text: template })).default([]),
    props: z.object({ card: template }).optional(),
    priority: z
      .object({
        priority: template,
        requested_ack: flag.default(false),
        persistent_notifications: flag.default(false),
      })
      .optional(),
  }),
  fields: [
    {
      name: 'webhook_url',
      label: { en: 'Mattermost webhook URL', zh: 'Mattermost webhook 地址' },
      example: 'https://mattermost.example/hooks/X',
      input: 'url',
    },
  ],
  config: {
    key: 'mattermost_configs',
    sendResolved: true,
    globals: { webhook_url: 'mattermost_webhook_url' },
    withoutEffect: [],
  },
  request: (settings, { texts, write }) => {
    const url = texts.open?.url;
    const title = url === undefined ? MARKDOWN.text(texts.title) : MARKDOWN.link(texts.title, url);
    const own = attachment.parse(settings);
    const attachments = [...(Object.values(own).some(Boolean) ? [own] : []), ...settings.attachments];
    const text = write(settings.text);
    const priority = write(settings.priority?.priority ?? '')?.toLowerCase();
    return {
      url: settings.webhook_url,
      body: {
        channel: write(settings.channel),
        username: write(settings.username),
        icon_url: write(settings.icon_url),
        icon_emoji: write(settings.icon_emoji),
        text:
          text === undefined
            ? [`**${title}**`, ...texts.lines(MAX_TEXT, MARKDOWN).map((line) => `- ${line}`)].join('\n')
            : shorten(text, MAX_TEXT),
        type: write(settings.type),
        attachments: write.all(unlessEmpty(attachments)),
        props: write.all(settings.props),
        // Mattermost has these options only for such posts.
        priority:
          priority === 'urgent' || priority === 'important'
            ? {
                priority,
                requested_ack: settings.priority?.requested_ack,
                persistent_notifications:
                  priority === 'urgent' && settings.priority?.persistent_notifications,
              }
            : undefined,
      },
    };
  },
});
