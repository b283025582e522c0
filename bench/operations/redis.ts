import { ADMIN_PASSWORD, cli, command, configure, REDIS, seededAt } from '../real/redis.ts';
import type { Secured } from '../real/secured-system.ts';

const [SERVER, SENTINEL] = [6379, 26_379];
const SENTINEL_RIGHTS = ['myid', 'get-master-addr-by-name', 'master', 'replicas', 'sentinels']
  .map((name) => `+sentinel|${name}`)
  .join(' ');

export const secured: Secured = (secrets) => ({
  id: 'redis',
  needs: { [REDIS]: 'redis-server' },
  version: [REDIS, '--version'],
  size: 3,
  programs: (member, [first = member]) => {
    const server = [
      `masterauth ${ADMIN_PASSWORD}`,
      'min-replicas-to-write 1',
      `replica-announce-ip ${member.address}`,
      ...(member === first ? [] : [`replicaof ${first.address} ${SERVER}`]),
    ];
    const sentinel = [
      `sentinel announce-ip ${member.address}`,
      `sentinel monitor cache ${first.address} ${SERVER} 2`,
      `sentinel auth-pass cache ${ADMIN_PASSWORD}`,
      'sentinel down-after-milliseconds cache 2000',
      'sentinel failover-timeout cache 5000',
    ];
    return [
      [REDIS, configure(secrets, member, SERVER, server)],
      [REDIS, configure(secrets, member, SENTINEL, sentinel), '--sentinel'],
    ];
  },
  cluster: ([seed]) => seededAt(secrets, `${seed?.address}:${SENTINEL}`),
  write: async ([any]) => {
    const master = await cli(
      secrets,
      `-h ${any?.address} -p ${SENTINEL} SENTINEL GET-MASTER-ADDR-BY-NAME cache`,
    );
    const [host = ''] = master.split('\n');
    if (!/^[\d.]+$/.test(host)) throw new Error(master);
    await command(secrets, host, SERVER, `SET now ${Date.now()}`);
  },
  setPassword: async (password, all) => {
    const user = `ACL SETUSER quorate reset on >${password} -@all +info`;
    for (const { address } of all) {
      for (const line of [user, 'CONFIG REWRITE']) await command(secrets, address, SERVER, line);
      for (const line of [`${user} ${SENTINEL_RIGHTS}`, 'SENTINEL FLUSHCONFIG'])
        await command(secrets, address, SENTINEL, line);
    }
  },
});
