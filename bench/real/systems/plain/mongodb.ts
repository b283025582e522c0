import { mkdir } from 'node:fs/promises';
import path from 'node:path';

import type { Document } from 'bson';

import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { connectMongo } from '#lib/systems/mongodb/network/connection.ts';

export const MONGOD = process.env.MONGOD ?? '/usr/bin/mongod';
const PORT = 27_017;
const connector = createConnector(['10.0.0.0/8', '127.0.0.0/8']);

const run = async (
  host: string,
  command: Document,
  signal: AbortSignal,
): Promise<Readonly<Record<string, JsonValue>>> => {
  const place = { host, port: PORT, isTls: false, access: OPEN_ACCESS };
  const connection = await connectMongo(place, connector, signal, () => undefined);
  try {
    return await connection.run({ ...command, $db: 'admin' });
  } finally {
    connection.socket.destroy();
  }
};

export const system: RealSystem = {
  id: 'mongodb',
  needs: { [MONGOD]: 'the program mongod of conda-forge’s package mongodb in MONGOD' },
  version: [MONGOD, '--version'],
  members: ['mongo1', 'mongo2', 'mongo3'],
  programs: async ({ address, folder }) => {
    const data = path.join(folder, 'data');
    await mkdir(data, { recursive: true });
    return [
      [MONGOD, '--replSet=q', `--dbpath=${data}`, `--bind_ip=${address}`, '--wiredTigerCacheSizeGB=0.25'],
    ];
  },
  join: async (all) => {
    const members = all.map(({ address }, _id) => ({ _id, host: `${address}:${PORT}` }));
    await eventually('the replica set is initiated', () =>
      run(all[0]?.address ?? '', { replSetInitiate: { _id: 'q', members } }, AbortSignal.timeout(20_000)),
    );
  },
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:${PORT}` })),
  }),
  ask: async ({ name, address }, all, signal) => {
    const { members, electionCandidateMetrics: election = {} } = await run(
      address,
      { replSetGetStatus: 1 },
      signal,
    );
    const primary = /"name":"([^"]+):\d+","health":1,"state":1,/.exec(JSON.stringify(members))?.[1];
    const leader = all.find((member) => member.address === primary)?.name ?? null;
    // A new primary first applies what it has received, and accepts no writes until then.
    const isReady = JSON.stringify(election).includes('newTermStartDate');
    return { leader: leader === name && !isReady ? null : leader };
  },
  // A frozen primary counts until the others elect another.
  leaderOf: (said) => {
    const named = [...said.values()].flatMap(({ leader }) => leader ?? []);
    const isReady = (name: string): boolean => !said.has(name) || said.get(name)?.leader === name;
    return named.find((name, i) => named.indexOf(name) < i && isReady(name)) ?? null;
  },
};
