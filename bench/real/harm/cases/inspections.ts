import { Client } from 'pg';

import { PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { IncidentsDto } from '#lib/incidents/api/schema.ts';

import type { HarmCase } from '../case.ts';
import { repeat } from '../observe.ts';

const WAITERS = 400;
const SECONDS = 60;
/** Only inspections select their rows in this way. */
const IS_INSPECTION = `query LIKE '%json_agg(r)%'`;

/** Hundreds of sessions wait for a lock, and somebody presses "Look again" every second. */
export const harm: HarmCase = {
  needs: { '/usr/lib/postgresql': 'postgresql' },
  version: ['psql', '--version'],
  run: async ({ cleanup, startQuorate, report }) => {
    const server = cleanup.adopt(await startPostgres(), (started) => started.remove());
    for (const setting of [
      `max_connections = ${WAITERS + 30}`,
      `shared_preload_libraries = 'pg_stat_statements'`,
    ])
      await server.query(`ALTER SYSTEM SET ${setting}`);
    await server.restart();
    await server.query('CREATE EXTENSION pg_stat_statements; GRANT pg_monitor TO quorate');
    const { url } = await server.createDatabase();
    const logIn = async (): Promise<Client> => {
      const client = new Client(url).on('error', () => undefined);
      await client.connect();
      return client;
    };
    const [holder, bystander] = [await logIn(), await logIn()];
    await holder.query('CREATE TABLE orders (id int); CREATE TABLE visits (id int)');
    const basic_auth = { username: 'quorate', password: PASSWORD };
    const product = await startQuorate({
      clusters: [{ name: 'db', system: 'postgresql', seeds: [`127.0.0.1:${server.port}`], basic_auth }],
    });
    await holder.query('BEGIN; LOCK orders');
    for (let i = 0; i < WAITERS; i += 1)
      void (await logIn()).query('INSERT INTO orders VALUES (1)').catch(() => undefined);
    const { id } = await eventually(
      'an incident',
      async () => (await product.get<IncidentsDto>('/api/incidents')).incidents[0],
    );

    await server.query('SELECT pg_stat_statements_reset()');
    let connections = 0;
    const writes = await repeat(SECONDS, 1, async () => {
      await bystander.query('INSERT INTO visits VALUES (1)');
      await product.change(`POST /api/incidents/${id}/look-again`);
      const own = await server.query(`SELECT FROM pg_stat_activity WHERE application_name = 'quorate'`);
      connections = Math.max(connections, own.length);
    });
    const [{ ms, calls } = {}] = await server.query(
      `SELECT sum(total_exec_time) AS ms, max(calls) FILTER (WHERE query LIKE '%pg_blocking_pids%') AS calls FROM pg_stat_statements WHERE ${IS_INSPECTION}`,
    );
    report(`writes to another table, beside ${WAITERS} that wait`, ...writes);
    report(
      'times that its sessions were listed in a minute',
      String(calls),
      Number(calls) >= 1 && Number(calls) <= 3,
    );
    report('time that it spent on inspections', `${Math.round(Number(ms))} ms`, Number(ms) < 10 * SECONDS);
    report('Quorate’s connections, at most', String(connections), connections <= 3);
  },
};
