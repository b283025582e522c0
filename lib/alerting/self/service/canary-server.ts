import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

import { z } from 'zod';

const delivered = z.object({ commonAnnotations: z.object({ value: z.string() }) });

export interface CanaryEnds {
  /** The text for a scrape. */
  readonly metrics: () => string;
  /** Called with the value in a webhook message. */
  readonly onDelivery: (value: number) => void;
}

/**
 * Serves both ends of the canary on a free loopback port until the signal aborts: its scrape target, and its receiver.
 * @returns the URL of both, which other programs can't guess
 * @throws if it can't listen
 */
export const serveCanary = async (
  { metrics, onDelivery }: CanaryEnds,
  signal: AbortSignal,
): Promise<string> => {
  const path = `/${randomUUID()}`;
  const server = createServer((request, response) => {
    response.setHeader('connection', 'close');
    if (request.url !== path) response.writeHead(404).end();
    else if (request.method === 'GET')
      response.setHeader('content-type', 'text/plain; version=0.0.4').end(metrics());
    else
      json(request)
        .then((body) => onDelivery(Number(delivered.parse(body).commonAnnotations.value)))
        .then(
          () => response.end(),
          () => response.writeHead(400).end(),
        );
  });
  server.listen({ host: '127.0.0.1', port: 0, signal });
  await once(server, 'listening', { signal });
  const address = server.address();
  if (typeof address !== 'object' || address === null) throw new Error('it has no port');
  return `http://127.0.0.1:${address.port}${path}`;
};
