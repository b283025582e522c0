import { z } from 'zod';

import type { Ms } from '#lib/model/time.ts';

import { defineReceiverType, httpUrl, withPath } from './receiver-type.ts';

/** Alertmanager ends an alert that isn't sent again in time. This is longer than any usual `repeat_interval`. */
const VALID_MS = 86_400_000;
/** For a test message, which has no link to acknowledge it, and is never resolved. */
const TEST_MS = 300_000;

/** Another Alertmanager, which groups and routes the alerts again (Alertmanager's API v2, `POST /alerts`). */
export const alertmanager = defineReceiverType({
  kind: 'alertmanager',
  name: 'Alertmanager',
  isForPrograms: true,
  needsRepeats: true,
  settings: z.object({ url: httpUrl }),
  fields: [
    {
      name: 'url',
      label: { en: 'Server', zh: '服务器' },
      example: 'http://alertmanager.example:9093',
      input: 'url',
    },
  ],
  config: { key: 'alertmanager_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: ({ url }, { message: { alerts, acknowledgeURL, acknowledgeToken } }) => {
    const isTest = (acknowledgeURL ?? acknowledgeToken) === undefined;
    const bodyAt = (at: Ms): object =>
      alerts.map(({ status, labels, annotations, startsAt, endsAt, generatorURL }) => ({
        labels,
        startsAt,
        generatorURL,
        ...(status === 'resolved'
          ? { annotations, endsAt }
          : {
              annotations: { ...annotations, acknowledge_url: acknowledgeURL },
              endsAt: new Date(at + (isTest ? TEST_MS : VALID_MS)).toISOString(),
            }),
      }));
    return {
      url: withPath(url, '/api/v2/alerts'),
      body: [],
      atSending: (at) => ({ body: bodyAt(at) }),
    };
  },
});
