// The process of `quorate serve`. It starts the engine and the API from the build, and loads Next.js only for the first
// page: that takes as long as all the rest. It isn't TypeScript, whose compiler would have to be loaded, too.
const { existsSync } = require('node:fs');
const { createServer } = require('node:http');
const path = require('node:path');

const dir = path.join(__dirname, '..');
const BUILT = path.join(dir, '.next/server/instrumentation.js');
const hostname = process.argv[2];
const port = Number(process.argv[3]);

const fail = (message) => {
  console.error(`quorate: ${message}`);
  process.exit(1);
};

const loadPages = async () => {
  // Next.js takes all WebSockets of the server that it is given, and would keep them open.
  const next = require('next')({ dir, hostname, port, httpServer: createServer() });
  await next.prepare();
  return next.getRequestHandler();
};

let isStarted = false;
let pages = null;

/** Gets what the API doesn't take: pages and their files, and all requests until the API is loaded. */
const respond = async (request, response) => {
  if (!isStarted) {
    response.writeHead(503, { 'retry-after': '1', refresh: '1' }).end('Quorate is starting.\n');
    return;
  }
  try {
    pages ??= loadPages().catch((cause) => {
      pages = null; // the next request tries again: perhaps there were too many open files
      throw cause;
    });
    const respondWithPage = await pages;
    await respondWithPage(request, response);
  } catch (cause) {
    console.error(cause);
    response.statusCode = 500;
    response.end('Internal Server Error');
  }
};

if (!existsSync(BUILT)) fail('it isn’t built yet; run "npm run build"');
const server = createServer(respond);
server.on('error', (cause) => (server.listening ? console.error(cause) : fail(cause.message)));
server.listen(port, hostname, async () => {
  console.log(`Quorate listens on ${process.env.QUORATE_LISTEN}`);
  const { register } = await require(BUILT);
  await register();
  isStarted = true;
  // An error in one request must not end the monitor.
  process.on('uncaughtException', (cause) => console.error(cause));
});
