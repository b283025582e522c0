import { cli } from '../../real/redis.ts';
import type { Case } from '../case.ts';

export { secured } from '../../operations/redis.ts';

export const cases: readonly Case[] = [
  {
    name: 'endless-script',
    source: 'https://github.com/rhubarbgroup/redis-cache/issues/420',
    writes: 'succeed',
    suspect: 'leader',
    margin: 0,
    needed: 'other',
    // Sentinels would kill a script that hasn't written.
    inject: ({ leader, secrets }) =>
      cli(secrets, `-h ${leader.address} EVAL redis.call('set','a',1)while(1)do\tend 0`, 1000).catch(
        () => null,
      ),
  },
];
