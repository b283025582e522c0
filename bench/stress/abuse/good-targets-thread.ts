import { createServer } from 'node:http';
import { parentPort, workerData } from 'node:worker_threads';

/** Runs in its own thread: well-behaved servers that expose twenty series and respond to heartbeat probes. */
const SERIES = 20;

const ports = await Promise.all(
  Array.from({ length: Number(workerData) }, async () => {
    let scrapes = 0;
    const server = createServer((request, response) => {
      response.setHeader('content-type', 'text/plain; version=0.0.4');
      if (request.url !== '/metrics') {
        response.end('ok');
        return;
      }
      scrapes += 1;
      response.end(Array.from({ length: SERIES }, (_, i) => `work_total{part="${i}"} ${scrapes}\n`).join(''));
    });
    server.keepAliveTimeout = 120_000;
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }),
);
parentPort?.postMessage(ports);
