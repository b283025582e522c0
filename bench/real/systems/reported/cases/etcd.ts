import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';

import { run } from '#bench/harness/cluster/secured-system.ts';

import { restartWith } from '../case.ts';
import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/etcd.ts';

export const cases: readonly Case[] = [
  {
    name: 'follower-half-connected',
    source: 'https://github.com/etcd-io/etcd/issues/9563',
    writes: 'vary',
    suspect: 'follower',
    needed: 'other',
    inject: ({ leader, follower, other, operator }) => {
      operator.hostOf(follower).drop('tcp dport 2380');
      for (const peer of [leader, other])
        operator.hostOf(peer).drop(`ip saddr ${follower.address} tcp dport 2380 numgen random mod 2 0`);
    },
  },
  {
    name: 'leader-hears-nobody',
    source: 'https://github.com/etcd-io/raft/issues/266',
    writes: 'vary',
    suspect: 'leader',
    margin: 0,
    needed: 'other',
    inject: ({ leader, follower, other, operator }) =>
      operator.hostOf(leader).drop(`ip saddr { ${follower.address}, ${other.address} }`),
  },
  {
    name: 'mtu-mismatch',
    source: 'https://github.com/hcloud-k8s/terraform-hcloud-kubernetes/issues/450',
    writes: 'fail',
    inject: ({ all, operator }) => {
      const peers = all.map(({ address }) => address).join();
      for (const member of all)
        operator.hostOf(member).drop(`iif eth0 ip saddr { ${peers} } meta length > 1450`);
    },
  },
  {
    name: 'revisions-differ',
    source: 'https://github.com/etcd-io/etcd/issues/13766',
    writes: 'succeed',
    // As in the report, the database claims to contain entries of the log that it lacks.
    inject: async ({ follower, operator }) => {
      await operator.kill(follower);
      const file = `${follower.folder}/data/member/snap/db`;
      const database = await readFile(file);
      const key = 'consistent_index';
      for (let at = database.indexOf(key); at >= 0; at = database.indexOf(key, at + 1))
        database.writeBigUInt64BE(database.readBigUInt64BE(at + key.length) + 20n, at + key.length);
      await writeFile(file, database);
      await operator.start(follower);
    },
  },
  {
    name: 'history-fills-quota',
    source: 'https://github.com/beclab/Olares/issues/3142',
    cause: 'Old revisions have filled the database up to its quota, and the alarm NOSPACE blocks writes.',
    writes: 'fail',
    prepare: (scene) => restartWith(scene, '--quota-backend-bytes=4000000'),
    inject: async ({ leader, secrets }) => {
      const options = [
        `--endpoints=https://${leader.address}:2379`,
        `--cacert=${secrets.ca}`,
        '--user=root:root',
      ];
      await assert.rejects(async () => {
        for (let i = 0; i < 200; i += 1)
          await run(['etcdctl', ...options, 'put', 'large', 'x'.repeat(100_000)]);
      }, /database space exceeded/);
    },
  },
  {
    name: 'fourth-member-forgotten',
    source: 'https://github.com/patroni/patroni/issues/2625',
    cause: 'A fourth member is registered but doesn’t run, so the loss of one more member costs the quorum.',
    writes: 'fail',
    suspect: 'follower',
    inject: async ({ all, follower, operator }) => {
      const absent = { name: 'm4', address: follower.address.replace(/\d+$/, '4'), folder: '' };
      await operator.change(async () => operator.system.membership?.add(absent, all));
      await pause(5000);
      await operator.kill(follower);
    },
  },
];
