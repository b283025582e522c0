import { rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

import { delaySyncs, STALLED_MS } from '#bench/harness/slow-disk.ts';

import { wipe } from '../../../conformance/injections.ts';
import type { Case } from '../case.ts';
import { restartOne } from '../restart-one.ts';
import { admin } from '../../../conformance/systems/mongodb.ts';

export { secured } from '../../../conformance/systems/mongodb.ts';

export const cases: readonly Case[] = [
  {
    name: 'backup-locks-primary',
    source: 'https://github.com/RGBboy/mongodb-s3-backup/issues/13',
    writes: 'fail',
    inject: ({ leader }) => admin(leader, { fsync: 1, lock: true }),
  },
  {
    name: 'backup-locks-secondary',
    source: 'https://github.com/alestic/ec2-consistent-snapshot/issues/99',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: ({ follower }) => admin(follower, { fsync: 1, lock: true }),
  },
  {
    name: 'primary-starts-own-set',
    source: 'https://github.com/bitnami/charts/issues/2848',
    writes: 'vary',
    suspect: 'leader',
    needed: 'other',
    inject: async ({ leader, operator, follower, other }) => {
      await operator.kill(leader);
      await rm(`${leader.folder}/data`, { recursive: true });
      const reconnect = operator.hostOf(leader).drop(`ip saddr { ${follower.address}, ${other.address} }`);
      await operator.start(leader);
      await admin(leader, { replSetInitiate: { _id: 'q', members: [{ _id: 0, host: leader.address }] } });
      reconnect();
    },
  },
  {
    name: 'connections-never-closed',
    source: 'https://github.com/james75/SolrMongoImporter/pull/2',
    writes: 'fail',
    inject: ({ leader }) => {
      const leak = setInterval(
        () =>
          connect(27_017, leader.address)
            .on('error', () => undefined)
            .resume(),
        40,
      );
      return () => clearInterval(leak);
    },
  },
  {
    name: 'stays-recovering',
    source: 'https://github.com/bitnami/bitnami-docker-mongodb/issues/182',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    // The same state as after falling off the oplog.
    inject: ({ follower }) => admin(follower, { replSetMaintenance: true }),
  },
  {
    name: 'secondaries-stall',
    source: 'https://github.com/mannercode/nest-seed/pull/199',
    writes: 'fail',
    inject: ({ follower, other, operator }) =>
      delaySyncs(
        [follower, other].flatMap((member) => operator.hostOf(member).pids()),
        STALLED_MS,
      ),
  },
  {
    name: 'not-in-own-configuration',
    source: 'https://github.com/cognitom/momy/issues/24',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    // The configuration then has an address at which the member no longer is.
    inject: ({ all, leader, follower }) => {
      const members = all.map((member, _id) => ({
        _id,
        host: `${member.address}:${member === follower ? 27_018 : 27_017}`,
      }));
      return admin(leader, { replSetReconfig: { _id: 'q', version: 100, members }, force: true });
    },
  },
  {
    name: 'key-file-differs',
    source: 'https://github.com/bitnami/bitnami-docker-mongodb/issues/159',
    cause: 'A restarted member has another key file than the others, so they can’t log in to each other.',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: (scene) =>
      restartOne(scene, scene.follower, async (command) => {
        const file = `${scene.follower.folder}/key`;
        await writeFile(file, 'anotherkey', { mode: 0o600 });
        return command.map((word) => (word.startsWith('--keyFile=') ? `--keyFile=${file}` : word));
      }),
  },
  {
    name: 'arbiter-cannot-acknowledge',
    source: 'https://github.com/michaelklishin/quartz-mongodb/pull/185',
    cause: 'The only secondary is down and the arbiter holds no data, so no write reaches a majority.',
    writes: 'fail',
    suspect: 'follower',
    // With an arbiter the cluster is at risk, so it can't be the healthy start.
    inject: async ({ leader, follower, other, all, operator }) => {
      const configure = (version: number, members: object[]): Promise<string> =>
        admin(leader, { replSetReconfig: { _id: 'q', version, members }, force: true });
      const withData = [leader, follower].map((member) => ({
        _id: all.indexOf(member),
        host: `${member.address}:27017`,
      }));
      await admin(leader, { setDefaultRWConcern: 1, defaultWriteConcern: { w: 'majority' } });
      await configure(100, withData);
      await wipe(other, operator);
      await operator.start(other);
      await configure(1_000_000, [
        ...withData,
        { _id: 3, host: `${other.address}:27017`, arbiterOnly: true },
      ]);
      await pause(15_000);
      await operator.kill(follower);
    },
  },
];
