import { createConnection } from 'mysql2/promise';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import { eventually } from '#bench/harness/wait.ts';

import { system as mysql } from '../../systems/plain/mysql-group-replication.ts';
import type { HarmCase } from '../case.ts';
import { clusterText, repeat } from '../observe.ts';

/** How long `STOP GROUP_REPLICATION` waits for a group without a majority, and a little more. */
const SECONDS = 40;

/** One of two members is killed, and the other leaves the group. Meanwhile, it answers no query about the group. */
export const harm: HarmCase = {
  needs: mysql.needs,
  version: mysql.version,
  run: async ({ cleanup, startQuorate, report }) => {
    const system = { ...mysql, members: ['mysql1', 'mysql2'] };
    const cluster = cleanup.adopt(await startCluster(system), (started) => started.stop());
    const socketPath = `${cluster.members[0]?.folder}/socket`;
    const run = async (sql: string): Promise<string> => {
      const connection = await createConnection({ socketPath, user: 'root', rowsAsArray: true });
      return connection
        .query(sql)
        .then(([rows]) => String(rows))
        .finally(() => connection.end());
    };
    const product = await startQuorate({
      clusters: [{ name: 'db', system: system.id, ...system.cluster(cluster.members) }],
    });
    await eventually('it is read', async () => !(await clusterText(product, 'db')).startsWith('unknown'));

    await cluster.kill('mysql2');
    const stopped = run('STOP GROUP_REPLICATION');
    const most = { connections: 0, queries: 0 };
    const levels: string[] = [];
    const client = await repeat(SECONDS, 1, async () => {
      const counts = await run(
        "SELECT count(*), sum(command = 'Query') FROM performance_schema.processlist WHERE user = 'quorate'",
      );
      const [connections = 0, queries = 0] = counts.split(',').map(Number);
      most.connections = Math.max(most.connections, connections);
      most.queries = Math.max(most.queries, queries);
      levels.push((await clusterText(product, 'db')).split(':', 1).join());
    });
    await stopped;
    report('new connections of a client', ...client);
    report(
      'Quorate’s queries in progress, at most',
      String(most.queries),
      most.queries >= 1 && most.queries <= 3,
    );
    report('Quorate’s connections, at most', String(most.connections), most.connections <= 4);
    const shown = levels.filter((level, i) => level !== levels[i - 1]);
    report('Quorate showed', shown.join(', then '), !levels.slice(5).includes('healthy'));
    report('afterwards', await clusterText(product, 'db'), levels.at(-1) === 'lost');
  },
};
