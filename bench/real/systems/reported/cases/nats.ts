import { readFile, rm, writeFile } from 'node:fs/promises';

import { connect } from '@nats-io/transport-node';
import type { NatsConnection } from '@nats-io/transport-node';

import type { Member } from '#bench/harness/cluster/system.ts';

import { fillDisk } from '../../../conformance/injections.ts';
import type { Case, Scene } from '../case.ts';
import { restartOne } from '../restart-one.ts';

export { secured } from '../../../conformance/systems/nats.ts';

const connectTo = ({ address }: Member, { secrets }: Scene): Promise<NatsConnection> =>
  connect({ servers: address, user: 'app', pass: 'app', tls: { caFile: secrets.ca }, reconnect: false });

const reconfigure = async ({ folder }: Member, edit: (text: string) => string): Promise<void> => {
  await writeFile(`${folder}/nats.conf`, edit(await readFile(`${folder}/nats.conf`, 'utf8')));
  process.kill(Number(await readFile(`${folder}/pid`, 'utf8')), 'SIGHUP');
};

/** Publishes this many megabytes, or until the stream is full. */
const publish = async (scene: Scene, megabytes: number): Promise<void> => {
  const client = await connectTo(scene.leader, scene);
  let left = megabytes * 1e6;
  for (const size of [1e6, 8000])
    for (; left > 0; left -= size) {
      const reply = await client.request('orders', Buffer.alloc(size), { timeout: 3000 }).catch(() => null);
      if (reply?.string().includes('"error"') !== false) break;
    }
  await client.close();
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
      Promise.all(
        all.map((member) =>
          reconfigure(member, (text) => text.replace(/max_connections: \d+/, 'max_connections: 5')),
        ),
      ),
    inject: async (scene) => {
      for (let i = 0; i < 10; i += 1)
        await Promise.allSettled(scene.all.map((member) => connectTo(member, scene)));
    },
  },
  {
    name: 'storage-limit',
    source: 'https://github.com/nats-io/nats-server/issues/3672',
    writes: 'fail',
    inject: (scene) => publish(scene, 280),
  },
  {
    name: 'store-deleted',
    source: 'https://github.com/kyma-project/kyma/issues/14964',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: async (scene) => {
      await rm(`${scene.follower.folder}/data`, { recursive: true, maxRetries: 3 });
      await publish(scene, 20); // it only notices when it needs a new file
    },
  },
  {
    name: 'routes-silent',
    source: 'https://github.com/nats-io/nats-server/issues/4681',
    writes: 'vary',
    needed: 'other',
    inject: ({ leader, follower, operator }) => {
      operator.hostOf(leader).drop(`ip saddr ${follower.address}`);
      operator.hostOf(follower).drop(`ip saddr ${leader.address}`);
    },
  },
  {
    name: 'cluster-name-differs',
    source: 'https://github.com/nats-io/nats-server/issues/2429',
    cause: 'A server has come back with another cluster name, so the others reject its routes.',
    // They fail for the clients of that server.
    writes: 'vary',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: (scene) =>
      restartOne(scene, scene.follower, async (command) => {
        const file = `${scene.follower.folder}/nats.conf`;
        await writeFile(file, (await readFile(file, 'utf8')).replace('{ name: q,', '{ name: other,'));
        return command;
      }),
  },
];
