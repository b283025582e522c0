import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';

import { startProduct } from '#bench/harness/product.ts';
import { MYSQL, replicate, usersOf } from '#bench/harness/replicated-mysql.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { startMysql } from '#lib/systems/mysql/testdata/real-server.ts';

const skip = !existsSync(MYSQL.server) && `needs ${MYSQL.needs}`;

test(
  'MySQL’s own error log is quoted, and replicas are compared when the source is lost',
  { skip },
  async (t) => {
    const servers = await Promise.all([1, 2, 3].map((id) => startMysql(t, MYSQL, id)));
    const [source, near, far] = servers;
    assert.ok(source && near && far);
    await source.run(
      'SET GLOBAL rpl_semi_sync_source_enabled = OFF',
      ...usersOf(MYSQL),
      'GRANT SELECT ON performance_schema.error_log TO quorate',
      'CREATE DATABASE shop',
      'CREATE TABLE shop.cards (pin CHAR(12) PRIMARY KEY)',
    );
    for (const replica of [near, far]) await replicate(MYSQL, replica, '127.0.0.1', source.port);
    const db = {
      name: 'db',
      system: 'mysql',
      seeds: servers.map(({ node }) => node),
      basic_auth: { username: 'quorate', password: 'q' },
      scheme: 'https',
      tls_config: { insecure_skip_verify: true },
    };
    const product = await startProduct({ config: JSON.stringify({ clusters: [db] }) });
    t.after(() => product.stop());
    const isShown = async (text: RegExp) => text.test(JSON.stringify(await product.get('/api/clusters/db')));
    await eventually('it is healthy', () => isShown(/"level":"healthy"/));
    const evidence = <T>(
      what: string,
      of: (found: IncidentPageDto['evidence'][number]) => T | null | undefined,
    ) =>
      eventually(
        what,
        async () => (await product.get<IncidentPageDto>('/api/incidents/1')).evidence.map(of)[0],
      );

    const insert = `INSERT INTO shop.cards VALUES ('zq-statement')`;
    await far.run('SET sql_log_bin = 0', insert);
    await source.run(insert);
    const quote = await evidence('the replica’s error', ({ quotes }) =>
      quotes.find(({ line }) => line.includes('Duplicate entry')),
    );
    assert.partialDeepStrictEqual(quote, { node: far.node, source: 'system' });
    assert.doesNotMatch(quote.line, /zq-/);

    await far.run('STOP REPLICA');
    await source.run(...['a', 'b', 'c'].map((pin) => `INSERT INTO shop.cards VALUES ('${pin}')`));
    await eventually('the other has them', async () =>
      /4/.test(String(await near.run('SELECT COUNT(*) FROM shop.cards'))),
    );
    await source.stop();
    const { replicas } = await evidence('it compares them', ({ succession }) => succession);
    const [first, second] = replicas;
    assert.deepEqual([first?.node, first?.missing, second?.node], [near.node, 0, far.node]);
    assert.equal(Number(first?.position) - Number(second?.position), 4);
  },
);
