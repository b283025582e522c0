import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NO_POSTGRES } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';

import {
  blames,
  follow,
  isHealthyWith,
  set,
  startPrimary,
  startStandby,
  watch,
  write,
} from './testdata/servers.ts';

/** Replicas that users of CloudNativePG found broken while it reported them as healthy. */

const options = { skip: NO_POSTGRES };
const MIB = 2 ** 20;

void test('a replica that has fallen back to the archive', options, async (t) => {
  const primary = await startPrimary(t);
  const standby = await startStandby(t, primary);
  const { until } = watch(t, [standby]);
  await until('it counts', isHealthyWith(1));
  await set(standby, `restore_command = '/bin/false'`);
  await follow(standby, primary, 'user=nobody');
  const { quorum } = await until('it is named', blames(standby, 'state.postgresql.from-archive'));
  assert.equal(quorum?.margin.optimistic, 0);
});

void test('a replica whose WAL the primary has removed', options, async (t) => {
  const primary = await startPrimary(t);
  const standby = await startStandby(t, primary);
  const { until } = watch(t, [standby]);
  await until('it counts', isHealthyWith(1));
  await standby.stop();
  await set(primary, 'wal_keep_size = 0');
  await write(primary, 40 * MIB);
  await primary.query('CHECKPOINT');
  await standby.start();
  await until('it is named', blames(standby, 'state.postgresql.wal-removed'));
});

void test('a replica that was ahead of the new primary at a failover', options, async (t) => {
  const old = await startPrimary(t);
  const [next, standby] = [await startStandby(t, old), await startStandby(t, old)];
  await next.promote();
  await write(old, MIB);
  await old.stop();
  await follow(standby, next);
  const { until } = watch(t, [standby]);
  await until('it is named', blames(standby, 'state.postgresql.other-timeline'));
});

void test('a replica that reads the same invalid record again and again', options, async (t) => {
  const primary = await startPrimary(t);
  const standby = await startStandby(t, primary);
  const { until } = watch(t, [standby]);
  await until('it counts', isHealthyWith(1));
  await standby.query('SELECT pg_wal_replay_pause()');
  await write(primary, MIB);
  const [{ file, at } = {}] = await primary.query(
    'SELECT file_name AS file, file_offset AS at FROM pg_walfile_name_offset(pg_current_wal_lsn())',
  );
  await write(primary, 4 * MIB);
  await eventually(
    'it has all',
    async () =>
      (await standby.query(`SELECT WHERE pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() > ${5 * MIB}`))
        .length > 0,
  );
  const overwrite = `dd of=pg_wal/${String(file)} bs=1 seek=${Number(at) + 100_000} conv=notrunc`;
  for (const server of [primary, standby])
    await server.query(`COPY (SELECT 'damage') TO PROGRAM '${overwrite}'`);
  await standby.query('SELECT pg_wal_replay_resume()');
  await until('it is named', blames(standby, 'state.postgresql.replay-stuck'));
});
