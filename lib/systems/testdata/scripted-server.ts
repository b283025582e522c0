import type { TestContext } from 'node:test';

import { serve } from '#lib/engine/testdata/servers.ts';
import { portOf, toHostPort } from '#lib/model/targets/host-port.ts';

/**
 * An HTTP server on loopback that ends with a test, and notes its requests.
 * @param reply the status and body for a request such as `GET /path`, without its query
 */
export const scriptedServer = async (t: TestContext, reply: (request: string) => readonly [number, string | object]) => {
  const requests: { readonly line: string; readonly authorization: string | undefined; readonly body: string }[] = [];
  const server = await serve((request, response) => {
    let body = '';
    request.on('data', (part: Buffer) => (body += part.toString()));
    request.on('end', () => {
      const line = `${request.method} ${request.url?.split('?')[0]}`;
      requests.push({ line, authorization: request.headers.authorization, body });
      const [status, text] = reply(line);
      response.writeHead(status).end(typeof text === 'string' ? text : JSON.stringify(text));
    });
  });
  t.after(() => server.stop());
  return { port: portOf(toHostPort(server.address), 0), requests };
};

/** The outcome of a check, and its error without the address. */
export const outcomeOf = ({ outcome, error }: { outcome: string; error?: string | undefined }): string =>
  error === undefined ? outcome : `${outcome}: ${error.replace(/^\S+: /, '')}`;
