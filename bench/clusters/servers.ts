import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Socket } from 'node:net';

import { membersOf } from './fleet.ts';
import type { FleetSpec } from './fleet.ts';
import { respondAsEtcd, respondAsRaft } from './responses.ts';

/** A child process that serves a fleet with little CPU. A message from its parent names a zone that fails. */
const spec: FleetSpec = JSON.parse(process.argv[2] ?? '');
const respond = spec.system === 'etcd' ? await respondAsEtcd(spec.port) : respondAsRaft;
let lostZone: string | null = null;
const stops: { readonly zone: string; readonly stop: () => void }[] = [];

for (const members of membersOf(spec))
  for (const [index, { host, zone }] of members.entries()) {
    const sockets = new Set<Socket>();
    const server = createServer({ noDelay: true }, (socket) => {
      sockets.add(socket.on('error', () => undefined).on('close', () => sockets.delete(socket)));
      socket.on('data', (request) => {
        const path = /^(?:GET|POST) (\S+)/.exec(request.toString())?.[1];
        if (path === undefined) return; // the body of a request
        const body = respond(members, index, path, lostZone);
        socket.cork();
        socket.write(`HTTP/1.1 200 OK\r\ncontent-length: ${body.length}\r\n\r\n`);
        socket.write(body);
        socket.uncork();
      });
    });
    await once(server.listen(spec.port, host), 'listening');
    stops.push({
      zone,
      stop: () => {
        server.close();
        for (const socket of sockets) socket.destroy();
      },
    });
  }
process.on('message', (failed: string) => {
  lostZone = failed;
  for (const { zone, stop } of stops) if (zone === failed) stop();
});
process.on('disconnect', () => process.exit());
process.send?.('ready');
