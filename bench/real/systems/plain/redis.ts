import { once } from 'node:events';
import { connect } from 'node:net';

import type { RealSystem, Said } from '#bench/harness/cluster/system.ts';
import { redisCommand, REDIS } from '#bench/harness/redis.ts';

/** The reply to one command, without the lengths in it. */
const reply = async (
  address: string,
  port: number,
  command: string,
  signal: AbortSignal,
): Promise<string[]> => {
  const socket = connect({ host: address, port, signal });
  try {
    socket.write(`${command}\r\n`);
    const [data] = (await once(socket, 'data', { signal })) as [Buffer]; // these replies fit into one packet
    return data
      .toString()
      .split('\r\n')
      .filter((line) => !/^[*$]/.test(line));
  } finally {
    socket.destroy();
  }
};

/** Members whose server last said that it is a master. */
const masters = new Set<string>();

/** The server that most sentinels name, if it is a master itself. */
const leaderOf = (said: ReadonlyMap<string, Said>): string | null => {
  const named = [...said.values()].flatMap(({ leader }) => leader ?? []);
  const countOf = (name: string): number => named.filter((each) => each === name).length;
  const [most] = named.toSorted((a, b) => countOf(b) - countOf(a));
  return most !== undefined && said.has(most) && masters.has(most) ? most : null;
};

export const system: RealSystem = {
  id: 'redis',
  needs: { [REDIS]: 'redis-server' },
  version: [REDIS, '--version'],
  members: ['r1', 'r2', 'r3'],
  programs: ({ name, address, folder }, [first]) => [
    redisCommand(folder, address, 6379, [
      'protected-mode no',
      // On loopback, connections come from another address than the server's.
      `replica-announce-ip ${address}`,
      'save ""',
      ...(name === first?.name ? [] : [`replicaof ${first?.address} 6379`]),
    ]),
    redisCommand(folder, address, 26_379, [
      'protected-mode no',
      `sentinel announce-ip ${address}`,
      `sentinel monitor cache ${first?.address} 6379 2`,
      'sentinel down-after-milliseconds cache 1000',
      'sentinel failover-timeout cache 5000',
    ]),
  ],
  cluster: (all) => ({ seeds: all.slice(-1).map(({ address }) => `${address}:26379`) }),
  ask: async ({ name, address }, all, signal) => {
    const [role] = await reply(address, 6379, 'ROLE', signal);
    if (role === 'master') masters.add(name);
    else masters.delete(name);
    const [host] = await reply(address, 26_379, 'SENTINEL GET-MASTER-ADDR-BY-NAME cache', signal);
    return { leader: all.find((each) => each.address === host)?.name ?? null };
  },
  leaderOf,
};
