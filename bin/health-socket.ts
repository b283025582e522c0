import { once } from 'node:events';
import { lstatSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { RequestListener } from 'node:http';

/**
 * Answers `/-/healthy`, and nothing else, on a Unix socket. The image's health check thus works with any port, with TLS,
 * and with client certificates.
 * @throws Error if the socket can't be created
 */
export const openHealthSocket = async (file: string, respond: RequestListener): Promise<void> => {
  if (lstatSync(file, { throwIfNoEntry: false })?.isSocket() === true) rmSync(file); // of the last start
  const server = createServer((request, response) => {
    if (request.url === '/-/healthy') respond(request, response);
    else response.writeHead(404).end();
  });
  await once(server.listen(file).unref(), 'listening');
};
