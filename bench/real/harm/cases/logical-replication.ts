import { Client } from 'pg';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { etcdCommand, etcdOn } from '#bench/harness/etcd-command.ts';
import { prepare, settingsOf } from '#bench/harness/patroni.ts';
import { PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { system as patroni } from '../../systems/plain/patroni.ts';
import type { HarmCase } from '../case.ts';

const ROWS = 10;
const ARRIVAL_MS = 20_000;
const ORDERS = 'CREATE TABLE orders (id serial PRIMARY KEY)';

const system: RealSystem = {
  ...patroni,
  members: ['pg1'],
  programs: async (member) => {
    const settings = settingsOf(member, [`${member.address}:2379`]);
    Object.assign(settings.bootstrap.dcs.postgresql.parameters, { wal_level: 'logical' });
    return [[...etcdCommand(etcdOn(member)), '--log-level=error'], await prepare(member, settings)];
  },
};

/** Runs SQL as the superuser. */
const query = async (host: string, text: string): Promise<Record<string, unknown>[]> => {
  const client = new Client({ host, user: 'postgres' }).on('error', () => undefined);
  await client.connect();
  return (await client.query(text).finally(() => client.end())).rows;
};

/** The write check's database publishes all tables to a subscriber that lacks Quorate's. */
export const harm: HarmCase = {
  needs: patroni.needs,
  version: patroni.version,
  run: async ({ cleanup, startQuorate, report }) => {
    const { members } = cleanup.adopt(await startCluster(system), (cluster) => cluster.stop());
    const host = members[0]?.address ?? '';
    await eventually('the primary runs', async () => (await fetch(`http://${host}:8008/primary`)).ok);
    await query(
      host,
      `CREATE ROLE quorate LOGIN PASSWORD '${PASSWORD}'; CREATE SCHEMA quorate AUTHORIZATION quorate;
      ${ORDERS}; CREATE PUBLICATION everything FOR ALL TABLES`,
    );
    const subscriber = cleanup.adopt(await startPostgres(), (server) => server.remove());
    await subscriber.query(ORDERS);
    await subscriber.query(
      `CREATE SUBSCRIPTION copy CONNECTION 'host=${host} user=postgres' PUBLICATION everything`,
    );

    const count = async (): Promise<number> => (await subscriber.query('TABLE orders')).length;
    const replicate = async (when: string): Promise<void> => {
      const before = await count();
      await query(host, `INSERT INTO orders SELECT FROM generate_series(1, ${ROWS})`);
      await eventually('the rows arrive', async () => (await count()) === before + ROWS, ARRIVAL_MS).catch(
        () => undefined,
      );
      const arrived = (await count()) - before;
      report(`rows that arrive ${when}`, `${arrived} of ${ROWS}`, arrived === ROWS);
    };
    await replicate('without Quorate');

    const postgresql = { basic_auth: { username: 'quorate', password: PASSWORD } };
    const product = await startQuorate({
      clusters: [{ name: 'db', system: 'patroni', ...patroni.cluster(members), postgresql, write_check: {} }],
    });
    const hasTable = async (): Promise<boolean> =>
      (await query(host, `SELECT FROM pg_tables WHERE schemaname = 'quorate'`)).length > 0;
    const reasonShown = async (): Promise<string | undefined> => {
      const { verdict } = await product.get<ClusterDto>('/api/clusters/db');
      return verdict.findings?.some(({ kind }) => kind === 'write-check-broken') === true
        ? verdict.why?.text
        : undefined;
    };
    await eventually('the write check has run', async () => (await hasTable()) || reasonShown());
    await replicate('with the write check');
    const [isCreated, reason = 'nothing'] = [await hasTable(), await reasonShown()];
    report('Quorate’s table', isCreated ? 'created' : 'not created', !isCreated);
    report('Quorate says', reason, /publication "everything".*postgresql\.database/.test(reason));
  },
};
