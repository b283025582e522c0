import { administer } from '#bench/harness/mysql.ts';
import { eventually } from '#bench/harness/wait.ts';

import type { HeldOutCase } from '../case.ts';

export { secured } from '../../../conformance/systems/mysql.ts';

export const cases: readonly HeldOutCase[] = [
  {
    name: 'backup-waits-for-query',
    source: 'https://github.com/alestic/ec2-consistent-snapshot/issues/23',
    cause:
      'A backup’s FLUSH TABLES waits for a long query, and all other statements on that table wait behind it.',
    writes: 'fail',
    inject: async ({ leader }) => {
      const ending = new AbortController();
      const begin = (sql: string): void =>
        void administer(leader, [sql], ending.signal).catch(() => undefined);
      begin('SELECT id, SLEEP(600) FROM shop.orders');
      await eventually('the query runs', async () =>
        String(await administer(leader, ['SHOW PROCESSLIST'])).includes('User sleep'),
      );
      begin('FLUSH LOCAL TABLES');
      return () => ending.abort();
    },
  },
];
