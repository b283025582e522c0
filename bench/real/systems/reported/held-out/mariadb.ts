import { administer } from '#bench/harness/mysql.ts';
import { eventually } from '#bench/harness/wait.ts';

import type { HeldOutCase } from '../case.ts';

export { secured } from '../../../conformance/systems/mariadb.ts';

export const cases: readonly HeldOutCase[] = [
  {
    name: 'root-writes-to-replica',
    source: 'https://github.com/bitnami/bitnami-docker-mariadb/issues/140',
    cause: 'Root has written to a replica despite read_only, so its replication stops at a duplicate key.',
    writes: 'succeed',
    logged: /Duplicate entry/,
    prepare: ({ follower }) =>
      eventually('it has the table', () => administer(follower, ['SELECT 1 FROM shop.orders'])),
    inject: ({ follower }) =>
      administer(follower, ["INSERT INTO shop.orders (value) VALUES ('a'), ('b'), ('c')"]),
  },
  {
    name: 'binary-log-reset',
    source: 'https://github.com/mariadb-operator/mariadb-operator/issues/1235',
    cause:
      'RESET MASTER has deleted the source’s binary log, which now lacks the position that the replicas ask for.',
    writes: 'succeed',
    logged: /fatal error 1236/,
    // So that the new log doesn't reach that position again.
    prepare: ({ leader }) =>
      administer(
        leader,
        Array.from({ length: 500 }, () => "INSERT INTO shop.orders (value) VALUES ('')"),
      ),
    inject: async ({ leader, follower, other }) => {
      await administer(leader, ['RESET MASTER']);
      for (const replica of [follower, other]) await administer(replica, ['STOP REPLICA', 'START REPLICA']);
    },
  },
];
