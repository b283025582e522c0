import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';

import { MARIADB, MYSQL, replicate, usersOf } from '#bench/harness/replicated-mysql.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { startMysql } from '#lib/systems/mysql/testdata/real-server.ts';
import { watchCluster } from '#lib/systems/testdata/watch-cluster.ts';

const INSERT = 'INSERT INTO quorate.write_check (id) VALUES (5)';

const isHealthyWith =
  (margin: number) =>
  ({ level, quorum }: ClusterStatus) =>
    level === 'healthy' && quorum?.margin.pessimistic === margin;

for (const flavor of [MARIADB, MYSQL])
  void test(
    `${flavor.program}: each fault of a replica is named, and only the source is written`,
    { skip: !existsSync(flavor.server) && `needs ${flavor.needs}` },
    async (t) => {
      const isMysql = flavor === MYSQL;
      const semiSync = `SET GLOBAL rpl_semi_sync_${isMysql ? 'source' : 'master'}`;
      const change = isMysql ? 'CHANGE REPLICATION SOURCE TO SOURCE' : 'CHANGE MASTER TO MASTER';
      const [source, replica] = [await startMysql(t, flavor, 1), await startMysql(t, flavor, 2)];
      await source.run(
        `${semiSync}_enabled = OFF`,
        ...usersOf(flavor),
        'CREATE DATABASE quorate',
        'CREATE TABLE quorate.write_check (id INT PRIMARY KEY, written_at DATETIME(6))',
        'GRANT SELECT, INSERT, UPDATE ON quorate.write_check TO quorate',
      );
      await replica.run(`${semiSync}_enabled = OFF`);
      await replicate(flavor, replica, '127.0.0.1', source.port);
      const { until, okToStop, clients, stop } = watchCluster({
        name: 'db',
        system: 'mysql',
        seeds: [replica.node],
        basic_auth: { username: 'quorate', password: 'q' },
        ...(isMysql && { scheme: 'https', tls_config: { insecure_skip_verify: true } }),
        write_check: {},
      });
      t.after(stop);
      const says = (code: string, { node } = replica) =>
        until(code, ({ why }) => why?.code === code && why.params?.nodes === node);
      assert.equal((await until('it counts', isHealthyWith(1))).leader?.node, source.node);
      assert.equal((await okToStop(source.node)).answer, 'no');
      await eventually('it writes', () => clients()?.write?.last.outcome === 'ok');

      await source.run(`${semiSync}_timeout = 100`, `${semiSync}_enabled = ON`);
      await replica.run('STOP REPLICA');
      assert.equal((await says('state.mysql.stopped')).quorum?.margin.optimistic, 0);
      await until('it has fallen back', ({ findings = [] }) =>
        findings.some(({ state }) => state?.meaning === 'state.mysql.asynchronous'),
      );
      await source.run(`${semiSync}_enabled = OFF`);

      await replica.run(`${change}_PASSWORD = 'wrong'`, 'START REPLICA');
      assert.match(JSON.stringify(await says('state.mysql.connecting')), /Access denied for user 'copier'/);
      await replica.run(
        'STOP REPLICA',
        `${change}_PASSWORD = 'c'`,
        `${change}_DELAY = 3600`,
        'START REPLICA',
      );
      await until(
        'it is delayed',
        (status) => isHealthyWith(0)(status) && status.why?.code === 'state.delayed',
      );
      await replica.run('STOP REPLICA', `${change}_DELAY = 0`, 'START REPLICA');
      await until('it counts again', isHealthyWith(1));

      await replica.run('SET GLOBAL read_only = OFF');
      assert.equal((await says('state.mysql.writable')).leader?.node, source.node);
      await replica.run(INSERT, 'SET GLOBAL read_only = ON');
      await says('state.mysql.errant');
      await source.run(INSERT);
      await until('it has failed', ({ findings = [] }) =>
        findings.some(({ state }) => state?.meaning === 'state.mysql.applier-failed'),
      );

      await source.run('SET GLOBAL read_only = ON');
      await until('nothing takes writes', ({ level }) => level === 'lost');
      await replica.run('STOP REPLICA', 'RESET REPLICA ALL', 'SET GLOBAL read_only = OFF');
      await until(
        'the replica leads',
        ({ level, leader }) => level === 'degraded' && leader?.node === replica.node,
      );
      await source.run('SET GLOBAL read_only = OFF');
      await until('it has split', ({ findings }) => findings?.[0]?.kind === 'split');
    },
  );
