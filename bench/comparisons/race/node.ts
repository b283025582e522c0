import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';

import { Random } from '#bench/harness/random.ts';

/** A monitored HTTP server, as a process: `node.ts HOST PORT SEED`. Messages of its parent change how it behaves. */

export interface Behavior {
  readonly latencyMs?: number;
  /** Makes `latencyMs` the minimum of a Pareto distribution with this shape. */
  readonly tailShape?: number;
  readonly errors?: { readonly share: number; readonly status: number };
  /** The share of responses after which it closes the connection without notice. */
  readonly closeShare?: number;
  /** Open connections stay. */
  readonly isListenerClosed?: boolean;
}

const LONGEST_MS = 8000;
const [host, port, seed] = process.argv.slice(2);
const random = new Random(Number(seed));
let behavior: Behavior = {};

const http = createHttpServer(({ socket }, response) => {
  const { latencyMs = 20, tailShape = Infinity, errors, closeShare = 0 } = behavior;
  if (errors !== undefined && random.chance(errors.share)) response.statusCode = errors.status;
  if (random.chance(closeShare)) response.once('finish', () => socket.end());
  const delayMs = latencyMs / (1 - random.next()) ** (1 / tailShape);
  setTimeout(() => response.end('ok'), Math.min(delayMs, LONGEST_MS));
});
const listener = createServer((socket) => http.emit('connection', socket));

process.on('message', (next: Behavior) => {
  behavior = next;
  if (next.isListenerClosed === true) listener.close();
  else if (!listener.listening) listener.listen(Number(port), host, () => process.send?.('listening'));
});
