import { z } from 'zod';

import { shorten } from '#lib/model/strings/shorten.ts';
import { SECRET } from '#lib/model/rights/secret.ts';

import { defineReceiverType, httpUrl } from './receiver-type.ts';

/** Push services accept 3993 bytes (RFC 8291, section 4). A character takes up to six in JSON. */
const MAX_TITLE = 100;
const MAX_TEXT = 400;
const MAX_NAME = 60;

/** A key of a subscription in Base64 for URLs, or its mask. */
const key = (characters: number) =>
  z
    .string()
    .refine(
      (text) => text === SECRET || new RegExp(`^[\\w-]{${characters}}={0,2}$`).test(text),
      'isn’t a key of a push subscription; subscribe the browser in Settings',
    );

/**
 * A browser that subscribed to push messages (RFC 8030). `public/push-worker.js` shows them, and its buttons use the
 * token of the message's link.
 */
export const webPush = defineReceiverType({
  kind: 'webpush',
  name: 'Web Push',
  settings: z.object({ endpoint: httpUrl, p256dh: key(87), auth: key(22) }),
  fields: [
    {
      name: 'endpoint',
      label: { en: 'Endpoint of the subscription', zh: '订阅端点' },
      example: 'https://fcm.googleapis.com/fcm/send/X',
      input: 'url',
    },
    {
      name: 'p256dh',
      label: { en: 'Public key', zh: '公钥' },
      example: `B${'X'.repeat(86)}`,
      input: 'secret',
    },
    {
      name: 'auth',
      label: { en: 'Authentication secret', zh: '认证密钥' },
      example: 'X'.repeat(22),
      input: 'secret',
    },
  ],
  config: { key: 'webpush_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: ({ endpoint, p256dh, auth }, { message, texts, dedupKey }) => {
    const { externalURL, status, acknowledgeURL, acknowledgeToken } = message;
    // A message replaces the previous one of its group, at the push service and on the screen.
    const topic = dedupKey;
    return {
      url: endpoint,
      body: {
        title: shorten(texts.title, MAX_TITLE),
        text: texts.plain(MAX_TEXT),
        tag: topic,
        isFiring: status === 'firing',
        page:
          texts.open?.url.startsWith(`${externalURL}/`) === true
            ? texts.open.url.slice(externalURL.length + 1)
            : undefined,
        receiver: shorten(message.receiver, MAX_NAME),
        token: acknowledgeToken ?? acknowledgeURL?.split('/').at(-1),
      },
      push: {
        p256dh,
        auth,
        topic,
        urgency: texts.tone === 'critical' || texts.tone === 'error' ? 'high' : 'normal',
        // Services take only these two schemes, and Apple's rejects local names.
        contact: externalURL.startsWith('https:') ? externalURL : 'mailto:quorate@example.com',
      },
      advice: {
        403: 'the browser subscribed with another key; subscribe it again',
        404: 'the subscription has expired; subscribe the browser again',
        410: 'the subscription has expired; subscribe the browser again',
      },
    };
  },
});
