import { binFolder } from '../../harness/patroni.ts';
import { run } from '../../real/secured-system.ts';
import type { Member } from '../../real/system.ts';
import type { Case } from '../case.ts';

export { secured } from '../../operations/patroni.ts';

const sql = ({ address }: Member, ...lines: string[]): Promise<string> =>
  run([
    `${binFolder()}/psql`,
    '-XAt',
    ...lines.flatMap((line) => ['-c', line]),
    `host=${address} user=postgres password=s`,
  ]);

export const cases: readonly Case[] = [
  {
    name: 'replication-password',
    source: 'https://github.com/patroni/patroni/issues/1489',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'leader',
    inject: ({ leader }) =>
      sql(
        leader,
        `ALTER ROLE replicator PASSWORD 'new'`,
        'SELECT pg_terminate_backend(pid) FROM pg_stat_replication',
      ),
  },
];
