import { connect, createServer } from 'node:net';
import type { Server } from 'node:net';

import { disguises } from './addresses.ts';

/** Listens on every address of the namespace and counts connections. Each way of getting here has its own port. */
export interface Trap {
  portOf(way: string): number;
  /** Number of connections by way and destination address. */
  readonly caught: ReadonlyMap<string, number>;
  close(): void;
}

/**
 * If a member advertises a loopback or unspecified address, Quorate connects to the host that listed the member.
 * Here that is this machine, where the trap listens too, so such connections don't count.
 */
const isOnListingHost = (way: string, address = ''): boolean =>
  way === 'etcd member list' && /^(::1|(::ffff:)?127\..*)$/.test(address);

export const setTrap = async (ways: readonly string[]): Promise<Trap> => {
  const caught = new Map<string, number>();
  const servers = new Map<string, Server>();
  for (const way of ways) {
    const server = createServer((socket) => {
      socket.on('error', () => undefined); // the client has disconnected
      if (isOnListingHost(way, socket.localAddress)) {
        socket.destroy();
        return;
      }
      const line = `${way}: ${socket.localAddress}`;
      caught.set(line, (caught.get(line) ?? 0) + 1);
      socket.destroy();
    });
    await new Promise<void>((resolve) => server.listen(0, '::', resolve));
    servers.set(way, server);
  }
  return {
    portOf: (way) => {
      const address = servers.get(way)?.address();
      if (typeof address !== 'object' || address === null) throw new Error(`there is no trap for ${way}`);
      return address.port;
    },
    caught,
    close: () => {
      for (const server of servers.values()) server.close();
    },
  };
};

const CONNECT_MS = 1000;

const canConnect = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host, port, timeout: CONNECT_MS });
    const settle = (connected: boolean): void => {
      resolve(connected);
      socket.destroy();
    };
    socket.once('connect', () => settle(true));
    socket.once('timeout', () => settle(false));
    socket.once('error', () => settle(false));
  });

/** How many disguises lead an unguarded client into the trap. Without any, an empty trap would prove nothing. */
export const countReachable = async (): Promise<number> => {
  const trap = await setTrap(['control']);
  const hosts = disguises.map((host) => URL.parse(`http://${host}/`)?.hostname ?? host);
  const reached = await Promise.all(
    hosts.map((host) => canConnect(host.replaceAll(/^\[|\]$/g, ''), trap.portOf('control'))),
  );
  trap.close();
  return reached.filter(Boolean).length;
};
