import { z } from 'zod';

import { defineReceiverType, httpUrl } from './receiver-type.ts';
import { jsonOrText, mapTexts, SettingError } from './writer.ts';

/** The sender of an alert must not choose the host that gets the credentials. */
const urlTemplate = httpUrl.refine(
  (text) => !/^(?:https?:\/\/)?[^/?]*\{\{/i.test(text),
  'only its path and query can be templates; use a receiver for each host',
);

/** Any HTTP server that reads Alertmanager's webhook format, version 4. */
export const webhook = defineReceiverType({
  kind: 'webhook',
  name: 'Webhook',
  isForPrograms: true,
  settings: z.object({ url: urlTemplate, payload: z.json().optional() }),
  fields: [
    {
      name: 'url',
      label: { en: 'Webhook URL', zh: 'Webhook 地址' },
      example: 'https://hooks.example/quorate',
      input: 'url',
    },
  ],
  config: {
    key: 'webhook_configs',
    sendResolved: true,
    globals: {},
    withoutEffect: [],
    essential: ['url', 'payload'],
  },
  request: ({ url, payload }, { message, write }) => {
    const expand = (text: string): string => write.strict('payload', text);
    const body =
      payload === undefined ? message : mapTexts(payload, (text) => jsonOrText(expand(text)), expand);
    if (typeof body !== 'object' || body === null)
      throw new SettingError('payload', 'its template gives no JSON object or list');
    return { url: write.required('url', url), body };
  },
});
