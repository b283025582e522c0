import type { Rules } from '#lib/consensus/readings/rules.ts';

import { activityRules } from '../activity.ts';
import type { Activity } from '../activity.ts';

const REFUSED = 'Connection_errors_max_connections';
const USED = [REFUSED, 'Threads_connected', 'Prepared_stmt_count'];
/** The first group that a server counts stands for its writes. MariaDB lacks the first, and counts attempts in the last. */
const WRITTEN = [
  ['Innodb_rows_inserted', 'Innodb_rows_updated', 'Innodb_rows_deleted'],
  ['Binlog_commits'],
  ['Handler_write', 'Handler_update', 'Handler_delete'],
];
const COMMITTED = 'Handler_commit';
const ROLLED_BACK = 'Handler_rollback';
/** Those that clients ask for. The rest follow an error. */
const ASKED_FOR = 'Com_rollback';
const COUNTERS = [...WRITTEN.flat(), COMMITTED, ROLLED_BACK, ASKED_FOR];

/** Neither needs any privileges. */
export const COUNTERS_QUERY = `SHOW GLOBAL STATUS WHERE Variable_name IN ('${[...USED, ...COUNTERS].join("', '")}')`;
export const LIMITS_QUERY = `SHOW GLOBAL VARIABLES WHERE Variable_name IN ('max_connections', 'max_prepared_stmt_count', 'version')`;

type Variables = ReadonlyMap<string, string>;

/** What `usageRules` read of the results of both queries, apart from the counters. */
export const usageOf = (variables: Variables): object => ({
  usage: Object.fromEntries([...variables].filter(([name]) => !COUNTERS.includes(name))),
  refusedClients: variables.has(REFUSED) ? Number(variables.get(REFUSED)) : null,
});

export const countersOf = (variables: Variables): object => {
  const sumOf = (names: readonly string[]): number =>
    names.reduce((sum, name) => sum + Number(variables.get(name) ?? 0), 0);
  const written = WRITTEN.find((names, i) => (i === 0 ? variables.has(names[0] ?? '') : sumOf(names) > 0));
  return variables.has(ROLLED_BACK)
    ? { done: sumOf(written ?? []), rolledBack: sumOf([ROLLED_BACK]) - sumOf([ASKED_FOR]) }
    : {};
};

/** As the storage engines count them, because no other counter has the statements that commit by themselves. */
export const endsOf = (variables: Variables): Activity =>
  variables.has(COMMITTED)
    ? { commits: Number(variables.get(COMMITTED)), rollbacks: Number(variables.get(ROLLED_BACK) ?? 0) }
    : {};

/** What the clients of MySQL and MariaDB do, and what they may run out of. */
export const usageRules: Rules<'serverVersion'> = {
  ...activityRules,
  serverVersion: { json: 'usage.version' },
  refusedClients: { json: 'refusedClients' },
  // The rest names the distribution, and whether a log is on.
  version: { json: 'usage.version', capture: String.raw`^([\d.]+)` },
  limits: {
    resources: [
      {
        resource: 'connections',
        used: { json: 'usage.Threads_connected' },
        allowed: { json: 'usage.max_connections' },
      },
      {
        resource: 'prepared-statements',
        used: { json: 'usage.Prepared_stmt_count' },
        allowed: { json: 'usage.max_prepared_stmt_count' },
      },
    ],
  },
};
