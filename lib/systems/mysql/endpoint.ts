import type { Endpoint } from '#lib/consensus/readings/adapter.ts';

/** What to ask a server for: its status in a cluster of this kind. `ping`: nothing, so that it only has to respond. */
export type MysqlStatus = 'ping' | 'galera' | 'group-replication' | 'replication';

/** A request over the protocol of MySQL and MariaDB, once a second. */
export const mysqlEndpoint = (request: MysqlStatus): Endpoint => ({
  protocol: 'mysql',
  request,
  isSql: true,
  parse: request === 'ping' ? 'none' : 'json',
  intervalMs: 1000,
  timeoutMs: 1000,
});
