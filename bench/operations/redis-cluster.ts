import { ADMIN_PASSWORD, cli, command, configure, REDIS, seededAt } from '../real/redis.ts';
import type { Secured } from '../real/secured-system.ts';

const PORT = 6379;
/** One in each third of the slots. */
const KEYS = ['b', 'c', 'a'];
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
      'cluster-node-timeout 3000',
      `cluster-announce-ip ${member.address}`,
    ];
    return [[REDIS, configure(secrets, member, PORT, settings)]];
  },
  join: async (all) => {
    const nodes = all.map(({ address }) => `${address}:${PORT}`).join(' ');
    await cli(secrets, `--cluster create ${nodes} --cluster-replicas 1 --cluster-yes`, CREATE_MS);
  },
  cluster: ([seed]) => seededAt(secrets, `${seed?.address}:${PORT}`),
  write: async ([any]) => {
    for (const key of KEYS) await command(secrets, `${any?.address}`, PORT, `SET ${key} ${Date.now()}`);
  },
  setPassword: async (password, all) => {
    const user = `ACL SETUSER quorate reset on >${password} -@all +info +cluster|info +cluster|nodes`;
    for (const { address } of all)
      for (const line of [user, 'CONFIG REWRITE']) await command(secrets, address, PORT, line);
  },
});
