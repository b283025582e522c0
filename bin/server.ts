// The process of `quorate serve`: a custom server of Next.js (https://nextjs.org/docs/app/guides/custom-server).
// The API answers first, because pushes and queries can't afford Next's cost per request.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';

import { respondToApi, respondToTail } from '#lib/api/listener.ts';
import { isTail } from '#lib/api/loki/web-socket.ts';
import { boot, fail, LISTEN } from '#lib/engine/boot.ts';
import { engineOrNull } from '#lib/engine/handle.ts';
import { prepareWorkers } from '#lib/engine/workers.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { acceptWebSockets, superviseHttpServer } from '#lib/runtime/http-server.ts';
import { DIST, ROOT } from '#lib/runtime/installation.ts';

import { restart } from './become.js';

type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>;

const dev = process.env.NODE_ENV === 'development';
const hostname = LISTEN.replaceAll(/^\[|\]?:\d+$/g, '');
const port = Number(LISTEN.split(':').at(-1));
const server = createServer({ shouldUpgradeCallback: (request) => dev || isTail(request) });

/** Loading Next.js takes as long as all the rest, so it waits for the first page. */
const loadPages = async (): Promise<Handler> => {
  const { default: next } = await import('next');
  // Next.js takes all WebSockets of the server that it is given. Only hot reloading needs them.
  const app = next({
    dev,
    dir: dev ? ROOT : DIST,
    hostname,
    port,
    httpServer: dev ? server : createServer(),
  });
  await app.prepare();
  return app.getRequestHandler();
};
let pages: Promise<Handler> | null = null;

const respondWithPage: Handler = async (request, response) => {
  if (engineOrNull() === null) {
    response.writeHead(503, { 'retry-after': '1', refresh: '1' }).end('Quorate is starting.\n');
    return;
  }
  try {
    pages ??= loadPages().catch((cause: unknown) => {
      pages = null; // the next request tries again: perhaps there were too many open files
      throw cause;
    });
    const respond = await pages;
    await respond(request, response);
  } catch (cause) {
    console.error(cause);
    response.statusCode = 500;
    response.end('Internal Server Error');
  }
};

prepareWorkers();
superviseHttpServer(server);
acceptWebSockets(server, isTail, respondToTail);
server.on('request', (request, response) => {
  if (!respondToApi(request, response)) void respondWithPage(request, response);
});
await once(server.listen(port, hostname), 'listening').catch((cause: unknown) => fail(messageOf(cause)));
server.on('error', (cause) => console.error(cause));
await boot(restart);
console.log(`Quorate listens on ${LISTEN}`);
// An error in one request must not end the monitor.
process.on('uncaughtException', (cause) => console.error(cause));
