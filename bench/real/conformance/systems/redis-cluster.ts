import assert from 'node:assert/strict';

import {
  ADMIN_PASSWORD,
  cli,
  command,
  configure,
  serving,
  restoring,
  seededAt,
  userLines,
} from '#bench/harness/cluster/redis.ts';
import { VALUE } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import { REDIS } from '#bench/harness/redis.ts';

const PORT = 6379;
/** One in each third of the slots. */
const KEYS = ['b', 'c', 'a'];
const RIGHTS = '+info +cluster|info +cluster|nodes +config|get +client|list +slowlog|get';
const CREATE_MS = 60_000;

export const secured: Secured = (secrets) => ({
  id: 'redis-cluster',
  needs: { [REDIS]: 'redis-server' },
  version: [REDIS, '--version'],
  size: 6,
  programs: (member) => {
    const settings = [
      `masterauth ${ADMIN_PASSWORD}`,
      'cluster-enabled yes',
      'tls-cluster yes',
      ...userLines(secrets, RIGHTS),
      'cluster-node-timeout 3000',
      `cluster-announce-ip ${member.address}`,
    ];
    return [configure(secrets, member, PORT, settings)];
  },
  join: async (all) => {
    const nodes = all.map(({ address }) => `${address}:${PORT}`).join(' ');
    await cli(secrets, `--cluster create ${nodes} --cluster-replicas 1 --cluster-yes`, CREATE_MS);
  },
  cluster: ([seed]) => seededAt(secrets, `${seed?.address}:${PORT}`),
  write: async ([any]) => {
    for (const key of KEYS) await command(secrets, `${any?.address}`, PORT, `SET ${key} ${VALUE}`);
  },
  ...serving(secrets, PORT, '+set +cluster|slots'),
  membership: {
    add: async () => undefined,
    admit: ({ address }, [any]) =>
      cli(
        secrets,
        `--cluster add-node ${address}:${PORT} ${any?.address}:${PORT} --cluster-slave`,
        CREATE_MS,
      ),
    remove: async (member, others) => {
      for (const { address } of others) {
        const nodes = (await cli(secrets, `-h ${address} CLUSTER NODES`)).split('\n');
        const line = nodes.find((each) => each.includes(` ${member.address}:`));
        if (line === undefined) continue;
        assert.match(line, /connected\s*$/, 'it still serves slots');
        await command(secrets, address, PORT, `CLUSTER FORGET ${line.split(' ')[0]}`);
      }
    },
  },
  restore: restoring(secrets, PORT),
  setPassword: async (password, all) => {
    const user = `ACL SETUSER quorate reset on >${password} -@all ${RIGHTS}`;
    for (const { address } of all)
      for (const line of [user, 'CONFIG REWRITE']) await command(secrets, address, PORT, line);
  },
});
