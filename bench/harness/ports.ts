import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * Above the ports of sample clusters and below Linux's ephemeral ports: an outgoing connection on the port would
 * block a restart.
 */
const PORTS = { lowest: 30_000, highest: 32_767 };
/** A port isn't given out again soon, because its server may not listen yet. */
const REMEMBERED = 500;
let recent: readonly number[] = [];

/** Finds a free port that a server can use again after a restart. */
export const freePort = async (): Promise<number> => {
  for (;;) {
    const port = randomInt(PORTS.lowest, PORTS.highest);
    if (recent.includes(port)) continue;
    recent = [...recent.slice(-REMEMBERED), port];
    const isFree = await new Promise<boolean>((resolve) => {
      const server = createServer();
      server.once('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });
    if (isFree) return port;
  }
};
