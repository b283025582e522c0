import type { Rules } from '#lib/consensus/readings/rules.ts';

export const REFUSED = 'Connection_errors_max_connections';

/** Neither needs any privileges. */
export const COUNTERS_QUERY = `SHOW GLOBAL STATUS WHERE Variable_name IN ('${REFUSED}', 'Threads_connected', 'Prepared_stmt_count')`;
export const LIMITS_QUERY = `SHOW GLOBAL VARIABLES WHERE Variable_name IN ('max_connections', 'max_prepared_stmt_count', 'version')`;

/** What MySQL and MariaDB may run out of. `usage` has the results of both queries. */
export const usageRules: Rules = {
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
