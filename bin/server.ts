// The process of `quorate serve`: a custom server of Next.js (https://nextjs.org/docs/app/guides/custom-server).
// The API answers first, because pushes and queries can't afford Next's cost per request.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { flushCompileCache } from 'node:module';
import { setTimeout } from 'node:timers/promises';

import { respondToApi, respondToTail } from '#lib/engine/api/listener.ts';
import { isTail } from '#lib/logs/api/loki/web-socket.ts';
import { boot, fail, LISTEN } from '#lib/engine/boot.ts';
import { engineOrNull } from '#lib/engine/handle.ts';
import { createWebServer, openSamplePort } from '#lib/engine/web-server.ts';
import { prepareWorkers } from '#lib/engine/workers.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { acceptWebSockets } from '#lib/http/server.ts';
import { SERVER_CODE } from '#lib/pages/server-code.ts';
import { shareWithPages } from '#lib/pages/server.ts';
import { builtCommit, DIST, ROOT, VERSION } from '#lib/runtime/installation.ts';
import { startLog } from '#lib/runtime/log/log.ts';
import { whileRendering } from '#lib/runtime/rendering.ts';

import { withAnonymousLimits } from './anonymous-pages.ts';
import type { Handler } from './anonymous-pages.ts';
import { restart } from './become.js';
import { respondWithScript } from './compressed-scripts.ts';
import { openHealthSocket } from './health-socket.ts';

const dev = process.env.NODE_ENV === 'development';
const hostname = LISTEN.replaceAll(/^\[|\]?:\d+$/g, '');
const port = Number(LISTEN.split(':').at(-1));

/** Loading Next.js takes as long as all the rest, so it waits for the first page, and lets timers run between its steps. */
const loadPages = async (): Promise<Handler> => {
  shareWithPages(SERVER_CODE);
  const { default: next } = await import('next');
  await setTimeout(0);
  // Next.js takes all WebSockets of the server that it is given. Only hot reloading needs them.
  const app = next({
    dev,
    dir: dev ? ROOT : DIST,
    hostname,
    port,
    httpServer: dev ? server : createServer(),
  });
  await app.prepare();
  flushCompileCache();
  await setTimeout(0);
  return dev ? app.getRequestHandler() : withAnonymousLimits(app.getRequestHandler());
};
let pages: Promise<Handler> | null = null;

const respondWithPage: Handler = async (request, response) => {
  if (engineOrNull() === null) {
    response.writeHead(503, { 'retry-after': '1', refresh: '1' }).end('Quorate is starting.\n');
    return;
  }
  try {
    if (!dev && (await respondWithScript(request, response))) return;
    pages ??= loadPages().catch((cause: unknown) => {
      pages = null; // the next request tries again: perhaps there were too many open files
      throw cause;
    });
    const render = await pages;
    await whileRendering(() => render(request, response));
  } catch (cause) {
    console.error(cause);
    response.statusCode = 500;
    response.end('Internal Server Error');
  }
};

const respond = (request: IncomingMessage, response: ServerResponse): void => {
  if (engineOrNull()?.replica?.gateway.respond(request, response) === true) return;
  if (!respondToApi(request, response)) void respondWithPage(request, response);
};

if (!dev) startLog(process.env.QUORATE_LOG_LEVEL, process.env.QUORATE_LOG_FORMAT);
console.info(
  `Quorate ${VERSION} is starting (commit ${builtCommit()}, Node.js ${process.versions.node}, process ${process.pid})`,
);
prepareWorkers();
flushCompileCache(); // as each thread does
const { server, isTls } = await Promise.try(() =>
  createWebServer(process.env.QUORATE_WEB_CONFIG, respond, (request) => dev || isTail(request)),
).catch((cause: unknown) => fail(`--web.config.file: ${messageOf(cause)}`));
process.env.QUORATE_TLS = isTls ? '1' : '0';
acceptWebSockets(server, isTail, (...upgrade) => {
  if (engineOrNull()?.replica?.gateway.upgrade(...upgrade) !== true) respondToTail(...upgrade);
});
await once(server.listen(port, hostname), 'listening').catch((cause: unknown) => fail(messageOf(cause)));
server.on('error', (cause) => console.error(cause));
if (process.env.QUORATE_HEALTH_SOCKET)
  await openHealthSocket(process.env.QUORATE_HEALTH_SOCKET, respond).catch((cause: unknown) =>
    console.error(`QUORATE_HEALTH_SOCKET: ${messageOf(cause)}; name a file in a writable folder`),
  );
let samplePort: Promise<string> | null = null;
await boot(restart, isTls ? () => (samplePort ??= openSamplePort(respond)) : undefined).catch(
  (cause: unknown) => fail(messageOf(cause)),
);
console.info(`Quorate listens on ${LISTEN} (${isTls ? 'HTTPS' : 'HTTP'})`);
// An error in one request must not end the monitor.
process.on('uncaughtException', (cause) => console.error(cause));
