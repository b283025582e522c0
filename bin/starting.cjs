// Next.js holds all requests until it has started, and then loads its router for them. This file runs before it, and tells
// readiness probes to come again. The API takes over as soon as it is loaded. It isn't TypeScript, which would delay each thread.
const { subscribe, unsubscribe } = process.getBuiltinModule('node:diagnostics_channel');

const CHANNEL = 'http.server.request.start';

const answerProbes = ({ server }) => {
  unsubscribe(CHANNEL, answerProbes);
  const others = server.listeners('request');
  server.removeAllListeners('request');
  server.on('request', (request, response) => {
    if (request.url === '/-/ready')
      response.writeHead(503, { 'retry-after': '1' }).end('Quorate is starting.\n');
    else for (const other of others) other.call(server, request, response);
  });
};

if (process.getBuiltinModule('node:worker_threads').isMainThread) subscribe(CHANNEL, answerProbes);
