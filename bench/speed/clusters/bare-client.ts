import { connect } from 'node:net';

import { calmIntervalOf } from '#lib/consensus/readings/endpoints.ts';
import { TICK_MS } from '#lib/detection/self/self-monitoring.ts';
import { OWN_HEARTBEAT_MS } from '#lib/detection/service/pace.ts';
import { CLIENT_CHECK } from '#lib/model/targets/client-check.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { membersOf } from './fleet.ts';
import type { FleetSpec } from './fleet.ts';
import { ETCD_READ } from './responses.ts';

/**
 * A child process that makes Quorate's requests to a calm fleet over plain sockets. It parses JSON, splits metrics into
 * lines, and keeps nothing. The check of clients gets a new connection each time, as in Quorate.
 */
const spec: FleetSpec = JSON.parse(process.argv[2] ?? '');

interface Request {
  readonly path: string;
  readonly body?: string;
}

/** @returns a function that sends the request */
const open = (host: string, { path, body }: Request, isOnce = false): (() => void) => {
  const head = `${body === undefined ? 'GET' : 'POST'} ${path} HTTP/1.1\r\nhost: ${host}\r\n`;
  const request = Buffer.from(`${head}content-length: ${body?.length ?? 0}\r\n\r\n${body ?? ''}`);
  let text = '';
  let isWaiting = false;
  const socket = connect(spec.port, host).on('data', (chunk) => {
    text += chunk.toString();
    const received = text.slice(text.indexOf('\r\n\r\n') + 4);
    if (received.length < Number(/content-length: (\d+)/.exec(text)?.[1])) return;
    text = '';
    isWaiting = false;
    if (path === '/metrics') received.split('\n');
    else JSON.parse(received);
    if (isOnce) socket.destroy();
  });
  return () => {
    if (!isWaiting) socket.write(request);
    isWaiting = true;
  };
};

const clientCheck = spec.system === 'etcd' ? ETCD_READ : { path: '/heartbeat' };

const jobs = membersOf(spec).flatMap((members) =>
  members.flatMap(({ host }, index) => [
    ...Object.values(systemOf(spec.system)?.endpoints ?? {}).flatMap((endpoint) =>
      'path' in endpoint && endpoint.insteadOf === undefined && (endpoint.ofLeader !== true || index === 0)
        ? {
            intervalMs: endpoint.path === '/heartbeat' ? OWN_HEARTBEAT_MS : calmIntervalOf(endpoint),
            send: open(host, endpoint),
          }
        : [],
    ),
    { intervalMs: CLIENT_CHECK.calmMs, send: () => open(host, clientCheck, true)() },
  ]),
);
let tick = Math.floor(performance.now() / TICK_MS);
setInterval(() => {
  for (; tick < performance.now() / TICK_MS; tick += 1)
    jobs.forEach(({ intervalMs, send }, i) => (tick + i) % (intervalMs / TICK_MS) === 0 && send());
}, TICK_MS);
process.on('disconnect', () => process.exit());
process.send?.('ready');
