import { createServer } from 'node:http';
import { parentPort, workerData } from 'node:worker_threads';

import { hugeCluster, misbehaviours } from './misbehaviours.ts';

/** Runs in its own thread: one server that misbehaves in a different way on each path. */
const ways = misbehaviours(String(workerData));
const server = createServer((request, response) => {
  response.setHeader('content-type', 'text/plain; version=0.0.4');
  response.on('error', () => undefined); // the client has disconnected
  (ways[request.url ?? ''] ?? hugeCluster[request.url ?? ''])?.(response);
});
await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
const address = server.address();
const port = typeof address === 'object' && address !== null ? address.port : 0;
parentPort?.postMessage({ port, paths: Object.keys(ways) });
