import { createServer } from 'node:http';

/** A message in Alertmanager's webhook format, version 4, with its idempotency key. */
export interface ReceivedMessage {
  readonly key: string;
  readonly at: number;
  readonly body: {
    readonly receiver: string;
    readonly status: 'firing' | 'resolved';
    readonly version: string;
    readonly groupKey: string;
    readonly truncatedAlerts: number;
    readonly externalURL: string;
    readonly acknowledgeURL?: string;
    readonly groupLabels: Readonly<Record<string, string>>;
    readonly commonLabels: Readonly<Record<string, string>>;
    readonly commonAnnotations: Readonly<Record<string, string>>;
    readonly alerts: readonly {
      readonly status: 'firing' | 'resolved';
      readonly labels: Readonly<Record<string, string>>;
      readonly annotations: Readonly<Record<string, string>>;
      readonly startsAt: string;
      readonly endsAt: string;
      readonly generatorURL: string;
      readonly fingerprint: string;
    }[];
  };
}

/** Starts a webhook receiver that records every message. @param host loopback, or an address in the test's own namespace */
export const startReceiver = async (host = '127.0.0.1') => {
  const received: ReceivedMessage[] = [];
  let isHolding = false;
  const server = createServer((request, response) => {
    let text = '';
    request.on('data', (chunk: Buffer) => (text += chunk.toString()));
    request.on('end', () => {
      received.push({
        key: String(request.headers['idempotency-key']),
        at: Date.now(),
        body: JSON.parse(text) as ReceivedMessage['body'],
      });
      if (!isHolding) response.writeHead(200).end();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${port}/hook`,
    received,
    /** While holding, it accepts messages but doesn't respond. */
    hold: (holding: boolean): void => {
      isHolding = holding;
    },
    stop: () =>
      new Promise<void>((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
};
