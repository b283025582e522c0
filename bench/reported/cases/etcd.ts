import { readFile, writeFile } from 'node:fs/promises';

import type { Case } from '../case.ts';

export { secured } from '../../conformance/systems/etcd.ts';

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
];
