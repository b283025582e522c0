import { readFile, writeFile } from 'node:fs/promises';

import { connect } from '@nats-io/transport-node';
import type { NatsConnection } from '@nats-io/transport-node';

import { fillDisk } from '../../gray/faults.ts';
import type { Member } from '../../real/system.ts';
import type { Case, Scene } from '../case.ts';

export { secured } from '../../operations/nats.ts';

const connectTo = ({ address }: Member, { secrets }: Scene): Promise<NatsConnection> =>
  connect({ servers: address, user: 'app', pass: 'app', tls: { caFile: secrets.ca }, reconnect: false });

const reconfigure = async ({ folder }: Member, edit: (text: string) => string): Promise<void> => {
  await writeFile(`${folder}/nats.conf`, edit(await readFile(`${folder}/nats.conf`, 'utf8')));
  process.kill(Number(await readFile(`${folder}/pid`, 'utf8')), 'SIGHUP');
};

export const cases: readonly Case[] = [
  {
    name: 'replica-out-of-space',
    source: 'https://github.com/nats-io/nats-server/issues/4847',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: ({ follower }) => fillDisk(follower),
  },
  {
    name: 'connection-leak',
    source: 'https://github.com/nats-io/nats-server/issues/1114',
    writes: 'fail',
    prepare: ({ all }) =>
      Promise.all(all.map((member) => reconfigure(member, (text) => `${text}\nmax_connections: 5`))),
    inject: async (scene) => {
      for (let i = 0; i < 10; i += 1)
        await Promise.allSettled(scene.all.map((member) => connectTo(member, scene)));
    },
  },
];
