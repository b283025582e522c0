import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';

const servers = Array.from({ length: Number(workerData) }, () =>
  createServer({ keepAliveTimeout: 600_000 }, (_request, response) => {
    response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end('healthy 1\n');
  }).listen(0, '127.0.0.1'),
);
await Promise.all(servers.map((server) => once(server, 'listening')));
parentPort?.postMessage(servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`));
parentPort?.on('message', (index: number) => servers[index]?.close().closeAllConnections());
