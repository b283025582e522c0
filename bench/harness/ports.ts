import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import type { Socket } from 'node:dgram';
import { createServer } from 'node:net';

/**
 * Above the ports of sample clusters and below Linux's ephemeral ports: an outgoing connection on the port would
 * block a restart.
 */
const PORTS = { lowest: 30_000, highest: 32_767 };
/** A port isn't given out again soon, because its server may not listen yet, or be stopped on purpose. */
const MAX_LOCKS = 500;
const LOCK_OFFSET = 10_000;
const locks: Socket[] = [];

/** The lock is a UDP socket at a lower port, so it holds for tests in other processes, and ends with this one. */
const tryLock = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => socket.close(() => resolve(false)));
    socket.bind(port - LOCK_OFFSET, '127.0.0.1', () => {
      if (locks.push(socket.unref()) > MAX_LOCKS) locks.shift()?.close();
      resolve(true);
    });
  });

const canListen = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });

/** Finds a free port that a server can use again after a restart. */
export const freePort = async (): Promise<number> => {
  for (;;) {
    const port = randomInt(PORTS.lowest, PORTS.highest);
    if ((await tryLock(port)) && (await canListen(port))) return port;
  }
};
