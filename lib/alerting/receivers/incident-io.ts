import { z } from 'zod';

import type { WebhookPayload } from '../notify/payload.ts';
import { defineReceiverType, httpUrl, line } from './receiver-type.ts';

const MAX_BYTES = 512 * 1024;

/** Leaves out the later half of the alerts until the body fits, or only one is left. */
const fitted = (body: Pick<WebhookPayload, 'alerts' | 'truncatedAlerts'>): object => {
  const { alerts, truncatedAlerts } = body;
  if (alerts.length <= 1 || new TextEncoder().encode(JSON.stringify(body)).length <= MAX_BYTES) return body;
  const dropped = Math.floor(alerts.length / 2);
  return fitted({ ...body, alerts: alerts.slice(0, -dropped), truncatedAlerts: truncatedAlerts + dropped });
};

/** An alert source of incident.io. In the file, its token can also be the `authorization` of `http_config`. */
export const incidentIo = defineReceiverType({
  kind: 'incidentio',
  name: 'incident.io',
  isForPrograms: true,
  settings: z.object({
    url: httpUrl,
    alert_source_token: line.default(''),
    metadata: z.record(z.string(), z.string()).optional(),
  }),
  fields: [
    {
      name: 'url',
      label: { en: 'Alert source URL', zh: '告警源地址' },
      example: 'https://api.incident.io/v2/alert_events/alertmanager/X',
      input: 'url',
    },
    {
      name: 'alert_source_token',
      label: { en: 'Alert source token', zh: '告警源令牌' },
      example: '0123456789abcdef',
      input: 'secret',
    },
  ],
  config: { key: 'incidentio_configs', sendResolved: true, globals: {}, withoutEffect: [] },
  request: ({ url, alert_source_token: token, metadata }, { message, write }) => {
    const body = { ...message, version: '1', metadata: write.all(metadata) };
    return {
      url,
      ...(token === '' ? {} : { authorization: `Bearer ${token}` }),
      body: fitted(body),
      advice: { 401: 'check the token of the alert source' },
    };
  },
});
