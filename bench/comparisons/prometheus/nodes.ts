import { once } from 'node:events';
import { createServer } from 'node:net';

import { loopbackHosts } from './hosts.ts';

/**
 * Answers heartbeats for many nodes, each on its own loopback address: `node bench/comparisons/prometheus/nodes.ts COUNT PORT`.
 * Prints their addresses. It doesn't parse the requests, so that it leaves the CPU to the monitor.
 */
const COUNT = Number(process.argv[2]);
const PORT = Number(process.argv[3]);

const responseNow = (): Buffer =>
  Buffer.from(
    `HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nDate: ${new Date().toUTCString()}\r\nContent-Length: 2\r\n\r\nok`,
  );
let response = responseNow();
setInterval(() => (response = responseNow()), 1000);

const hosts = loopbackHosts(COUNT);
for (const host of hosts) {
  const server = createServer((socket) =>
    socket.on('data', () => socket.write(response)).on('error', () => undefined),
  );
  await once(server.listen(PORT, host), 'listening');
}
console.log(JSON.stringify(hosts.map((host) => `${host}:${PORT}`)));
