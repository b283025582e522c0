import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';

import { TICK_MS } from '#lib/detection/self/self-monitoring.ts';
import { RENEW_MS } from '#lib/probes/check-prober.ts';

import { loopbackHosts } from './hosts.ts';

/**
 * Sends a request to each node of `nodes.ts` every second, every fifth over a new connection, and ignores the responses:
 * `node bench/comparisons/prometheus/bare-probes.ts COUNT PORT…`. Prints a line when all are connected.
 */
const [count = 0, ...ports] = process.argv.slice(2).map(Number);
const REQUEST = Buffer.from('GET /health HTTP/1.1\r\nhost: node\r\n\r\n');
const TICKS = 1000 / TICK_MS;
const onread = { buffer: Buffer.alloc(65_536), callback: () => true };

const nodes: { readonly host: string; readonly port: number; socket: Socket }[] = [];
for (const port of ports)
  for (const host of loopbackHosts(count)) {
    const socket = connect({ host, port, onread });
    await once(socket, 'connect');
    nodes.push({ host, port, socket });
  }
console.log('connected');

const began = performance.now();
const perTick = Math.ceil(nodes.length / TICKS);
const send = (tick: number): void => {
  const first = (tick % TICKS) * perTick;
  nodes.slice(first, first + perTick).forEach((node, i) => {
    if ((Math.floor(tick / TICKS) + i) % (RENEW_MS / 1000) === 0) {
      node.socket.destroy();
      node.socket = connect({ host: node.host, port: node.port, onread });
    }
    node.socket.write(REQUEST);
  });
  setTimeout(send, Math.max(0, began + (tick + 1) * TICK_MS - performance.now()), tick + 1);
};
send(0);
