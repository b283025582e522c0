import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';

import { FAILING_ZONE, membersOf, WRITE_PATH } from './fleet.ts';
import type { Fault, FleetSpec } from './fleet.ts';
import { respondAsEtcd, respondAsRaft } from './responses.ts';

/** A child process that serves a fleet with little CPU. A message from its parent is a fault of one zone, or of all writes. */
const spec: FleetSpec = JSON.parse(process.argv[2] ?? '');
const respond = spec.system === 'etcd' ? await respondAsEtcd(spec.port) : respondAsRaft;
let lostZone: string | null = null;
let areWritesHanging = false;
const inZone: { readonly server: Server; readonly sockets: ReadonlySet<Socket> }[] = [];

for (const members of membersOf(spec))
  for (const [index, { host, zone }] of members.entries()) {
    const sockets = new Set<Socket>();
    const server = createServer({ noDelay: true }, (socket) => {
      sockets.add(socket.on('error', () => undefined).on('close', () => sockets.delete(socket)));
      socket.on('data', (request) => {
        const path = /^(?:GET|POST|PUT) (\S+)/.exec(request.toString())?.[1];
        if (path === undefined) return; // the body of a request
        if (zone === lostZone || (areWritesHanging && path === WRITE_PATH)) return;
        const body = respond(members, index, path, lostZone);
        socket.cork();
        socket.write(`HTTP/1.1 200 OK\r\ncontent-length: ${body.length}\r\n\r\n`);
        socket.write(body);
        socket.uncork();
      });
    });
    await once(server.listen(spec.port, host), 'listening');
    if (zone === FAILING_ZONE) inZone.push({ server, sockets });
  }
process.on('message', (fault: Fault) => {
  areWritesHanging = fault === 'hanging-writes';
  if (areWritesHanging) return;
  lostZone = FAILING_ZONE;
  if (fault === 'frozen') return;
  for (const { server, sockets } of inZone) {
    server.close();
    for (const socket of sockets) socket.destroy();
  }
});
process.on('disconnect', () => process.exit());
process.send?.('ready');
