import type { ReceivedMessage } from '#bench/harness/receiver.ts';

import type { Notice } from './outcome.ts';

/** A `notify` block that sends each alert to a webhook at once. */
export const notifyAtOnce = (url: string): object => ({
  route: { receiver: 'hook', group_by: ['...'], group_wait: '0s', group_interval: '1s' },
  receivers: [{ name: 'hook', webhook_configs: [{ url }] }],
});

/** The alerts in a webhook's messages. @param cluster leaves out those of other clusters */
export const noticesOf = (received: readonly ReceivedMessage[], cluster?: string): Notice[] =>
  received.flatMap(({ at, body }) =>
    body.alerts
      .filter(({ labels }) => cluster === undefined || (labels.cluster ?? cluster) === cluster)
      .map(({ fingerprint, labels, status, annotations }) => ({
        at,
        id: fingerprint,
        name: labels.alertname ?? '',
        severity: labels.severity ?? '',
        isFiring: status === 'firing',
        summary: annotations.summary ?? '',
      })),
  );
