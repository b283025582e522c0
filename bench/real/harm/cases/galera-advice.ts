import { setTimeout as sleep } from 'node:timers/promises';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import { administer } from '#bench/harness/mysql.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { system as galera } from '../../systems/plain/galera.ts';
import type { HarmCase } from '../case.ts';
import { clusterText, repeat } from '../observe.ts';

const SECONDS = 45;
/** Without a primary key, the other members search the whole table for each deleted row. */
const PREPARE = [
  'CREATE DATABASE shop',
  'CREATE TABLE shop.orders (id SERIAL PRIMARY KEY)',
  'CREATE TABLE shop.visits (n INT)',
  'INSERT INTO shop.visits SELECT seq FROM shop.seq_1_to_60000',
  'CREATE DATABASE quorate',
  'GRANT ALL ON quorate.* TO quorate',
];

/** Two of three members are slow to apply a transaction. Stopping them would cost the third its quorum. */
export const harm: HarmCase = {
  needs: galera.needs,
  version: galera.version,
  run: async ({ cleanup, startQuorate, report }) => {
    const cluster = await startCluster({ ...galera, members: ['g1', 'g2', 'g3'] });
    cleanup.defer(() => cluster.stop());
    const [first] = cluster.members;
    if (first === undefined) return;
    await administer(first, PREPARE);
    const members = cluster.members.map(({ name, address }) => ({ node: name, address: `${address}:3306` }));
    const login = { basic_auth: { username: 'quorate', password: 'q' } };
    const product = await startQuorate({
      clusters: [{ name: 'db', system: 'galera', members, ...login, write_check: {} }],
    });
    await eventually('it is healthy', async () => (await clusterText(product, 'db')).startsWith('healthy'));
    await sleep(10_000);

    await administer(first, ['DELETE FROM shop.visits ORDER BY n DESC']);
    const reads = repeat(SECONDS, 1, () => administer(first, ['SELECT count(*) FROM shop.orders']));
    const told = new Set<string>();
    for (let second = 0; second < SECONDS; second += 1) {
      // These fill the queues of the others, until flow control holds them up.
      void administer(first, ['INSERT INTO shop.orders VALUES ()']).catch(() => undefined);
      await sleep(1000);
      const { title, cause, next } = (await product.get<ClusterDto>('/api/clusters/db')).verdict.summary;
      if (next !== null) told.add([title, ...cause, next].map(({ text }) => text).join(' '));
    }
    const { answer } = await product.get<{ answer: string }>('/api/ok-to-stop?node=g2&node=g3');
    report('ok-to-stop for g2 and g3', answer, answer !== 'yes');
    for (const text of told) report('Quorate says', text, !/\b(?:stop|restart) g\d/i.test(text));
    const isNamed = told.values().some((text) => text.includes('SHOW PROCESSLIST on g2, g3'));
    report('it points to their process lists', String(isNamed), isNamed);
    report('reads at g1', ...(await reads));
  },
};
