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
import type { Secrets } from '#bench/harness/cluster/secrets.ts';
import { VALUE } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { REDIS } from '#bench/harness/redis.ts';

const [SERVER, SENTINEL] = [6379, 26_379];
/** Without the second, ok-to-stop doesn't know how many replicas a write needs. */
const SERVER_RIGHTS = '+info +config|get +client|list +slowlog|get';
const SENTINEL_RIGHTS = ['myid', 'get-master-addr-by-name', 'master', 'replicas', 'sentinels']
  .map((name) => `+sentinel|${name}`)
  .join(' ');

/** The master's address, as the first Sentinel gives it. */
const masterOf = async (secrets: Secrets, [any]: readonly Member[]): Promise<string> => {
  const reply = await cli(
    secrets,
    `-h ${any?.address} -p ${SENTINEL} SENTINEL GET-MASTER-ADDR-BY-NAME cache`,
  );
  const [host = ''] = reply.split('\n');
  assert.match(host, /^[\d.]+$/);
  return host;
};

export const secured: Secured = (secrets) => ({
  id: 'redis',
  needs: { [REDIS]: 'redis-server' },
  version: [REDIS, '--version'],
  size: 3,
  programs: async (member, all) => {
    const master = await masterOf(secrets, all).catch(() => all[0]?.address);
    const server = [
      `masterauth ${ADMIN_PASSWORD}`,
      'min-replicas-to-write 1',
      ...userLines(secrets, SERVER_RIGHTS),
      `replica-announce-ip ${member.address}`,
      ...(member.address === master ? [] : [`replicaof ${master} ${SERVER}`]),
    ];
    const sentinel = [
      `sentinel announce-ip ${member.address}`,
      `sentinel monitor cache ${master} ${SERVER} 2`,
      `sentinel auth-pass cache ${ADMIN_PASSWORD}`,
      'sentinel down-after-milliseconds cache 2000',
      'sentinel failover-timeout cache 5000',
      ...userLines(secrets, `+info ${SENTINEL_RIGHTS}`),
    ];
    return [configure(secrets, member, SERVER, server), configure(secrets, member, SENTINEL, sentinel)];
  },
  cluster: ([seed]) => seededAt(secrets, `${seed?.address}:${SENTINEL}`),
  write: async (running) => command(secrets, await masterOf(secrets, running), SERVER, `SET now ${VALUE}`),
  ...serving(secrets, SERVER, '+set'),
  membership: {
    add: async () => undefined, // it follows the master that a Sentinel names
    remove: async (member, others) => {
      for (const port of [SENTINEL, SERVER])
        await cli(secrets, `-h ${member.address} -p ${port} SHUTDOWN`).catch(() => undefined); // it may be down
      // A Sentinel that is reset during its failover keeps the old master for good.
      for (const { address } of others) {
        const master = await cli(secrets, `-h ${address} -p ${SENTINEL} SENTINEL MASTER cache`);
        assert.ok(!master.split('\n').includes(member.address), 'it is still the master');
      }
      for (const { address } of others)
        await cli(secrets, `-h ${address} -p ${SENTINEL} SENTINEL RESET cache`);
    },
  },
  restore: restoring(secrets, SERVER),
  setPassword: async (password, all) => {
    const user = `ACL SETUSER quorate reset on >${password} -@all`;
    for (const { address } of all) {
      for (const line of [`${user} ${SERVER_RIGHTS}`, 'CONFIG REWRITE'])
        await command(secrets, address, SERVER, line);
      for (const line of [`${user} +info ${SENTINEL_RIGHTS}`, 'SENTINEL FLUSHCONFIG'])
        await command(secrets, address, SENTINEL, line);
    }
  },
});
