import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingHttpHeaders } from 'node:http';
import type { TestContext } from 'node:test';

import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { createNotificationSender } from '#lib/alerting/notify/service/notification-sender.ts';

const alertOf = (
  alertname: string,
  instance: string,
  summary: string,
): WebhookPayload['alerts'][number] => ({
  status: 'firing',
  labels: { alertname, instance, severity: 'critical' },
  annotations: { summary },
  startsAt: '2026-03-01T10:00:00.000Z',
  endsAt: '0001-01-01T00:00:00Z',
  generatorURL: `https://monitor.example/rules/${alertname}`,
  fingerprint: '0123456789abcdef',
});

/** Two alerts that fire. Their texts contain characters that are markup elsewhere. */
export const firing: WebhookPayload = {
  receiver: 'ops',
  status: 'firing',
  alerts: [
    alertOf('NodeDown', 'kv-1', 'kv-1 is down <1 min & counting'),
    alertOf('DiskFull', 'kv-2', 'Disk *full* on [kv-2]'),
  ],
  groupLabels: { severity: 'critical' },
  commonLabels: { severity: 'critical' },
  commonAnnotations: {},
  externalURL: 'https://monitor.example',
  version: '4',
  groupKey: '{}:{severity="critical"}',
  truncatedAlerts: 0,
};

/** The same alerts after their end. */
export const resolved: WebhookPayload = {
  ...firing,
  status: 'resolved',
  alerts: firing.alerts.map((alert) => ({
    ...alert,
    status: 'resolved',
    endsAt: '2026-03-01T10:05:00.000Z',
  })),
};

/** As many alerts as a message can have. Their names and summaries repeat a text. */
export const flood = (text: string): WebhookPayload => ({
  ...firing,
  alerts: Array.from({ length: 500 }, (_, i) => ({
    ...alertOf(`${text.repeat(400)}${i}`, `kv-${i}`, text.repeat(400)),
    generatorURL: 'https://monitor.example/rules/1',
  })),
  acknowledgeURL: `https://monitor.example/respond/${'t'.repeat(90)}`,
});

interface VendorRequest {
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: unknown;
}

/** Starts a server in place of a vendor's. `send` sends a message to it and returns the request that arrived. */
export const startVendor = async (t: TestContext, answer = { status: 200, body: 'ok' }) => {
  const requests: VendorRequest[] = [];
  const server = createServer((request, response) => {
    let text = '';
    request.on('data', (chunk: Buffer) => (text += chunk.toString()));
    request.on('end', () => {
      requests.push({ path: request.url ?? '', headers: request.headers, body: JSON.parse(text) });
      response.writeHead(answer.status).end(answer.body);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const sender = createNotificationSender();
  t.after(async () => {
    server.closeAllConnections();
    server.close();
    await sender.close();
  });
  const address = server.address();
  const url = `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`;
  const send = async (kind: string, settings: Readonly<Record<string, unknown>>, message = firing) => {
    const delivery = { kind, settings, message, key: 'k-1', authorization: null, timeoutMs: 5000 };
    const posted = await sender.send(delivery, new AbortController().signal);
    return { posted, ...requests.at(-1) };
  };
  return { url, send, requests };
};
