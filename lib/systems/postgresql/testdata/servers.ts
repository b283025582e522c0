import type { TestContext } from 'node:test';

import { PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import type { PostgresServer } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { watchCluster } from '#lib/systems/testdata/watch-cluster.ts';

export const addressOf = ({ port }: { readonly port: number }): string => `127.0.0.1:${port}`;

export const set = async (server: PostgresServer, ...settings: readonly string[]): Promise<void> => {
  for (const setting of settings) await server.query(`ALTER SYSTEM SET ${setting}`);
  await server.query('SELECT pg_reload_conf()');
};

export const follow = (server: PostgresServer, { port }: PostgresServer, more = ''): Promise<void> =>
  set(server, `primary_conninfo = 'host=127.0.0.1 port=${port} user=postgres ${more}'`);

export const write = (server: PostgresServer, bytes = 100): Promise<unknown> =>
  server.query(`SELECT pg_logical_emit_message(true, 'test', repeat('x', ${bytes}))`);

export const startPrimary = async (t: TestContext): Promise<PostgresServer> => {
  const server = await startPostgres();
  t.after(server.remove);
  await server.query('GRANT pg_monitor TO quorate');
  return server;
};

export const startStandby = async (t: TestContext, standbyOf: PostgresServer): Promise<PostgresServer> => {
  const server = await startPostgres({ standbyOf });
  t.after(server.remove);
  await eventually('it streams', async () => (await server.query(`SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'`)).length > 0);
  return server;
};

export const watch = (t: TestContext, seeds: readonly { readonly port: number }[], more: object = {}): ReturnType<typeof watchCluster> => {
  const login = { username: 'quorate', password: PASSWORD };
  const watched = watchCluster({ name: 'db', system: 'postgresql', seeds: seeds.map(addressOf), basic_auth: login, ...more });
  t.after(watched.stop);
  return watched;
};

export const isHealthyWith =
  (margin: number) =>
  ({ level, quorum }: ClusterStatus): boolean =>
    level === 'healthy' && quorum?.margin.pessimistic === margin;

/** Whether the verdict gives this reason, and names only this server in it. */
export const blames =
  (server: { readonly port: number }, code: string) =>
  ({ why }: ClusterStatus): boolean =>
    why?.code === code && why.params?.nodes === addressOf(server);
