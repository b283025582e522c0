import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import { reduceAll } from '#lib/events/reduce.ts';

import { connect } from './connection.ts';
import { migrate } from './schema.ts';
import { openStateWriter } from './sqlite.ts';
import { openStateReader } from '../testdata/state-reader.ts';

/** A cluster as it was stored up to schema 4. */
const cluster = {
  id: 'kv',
  name: 'kv',
  system: 'etcd',
  protocol: 'raft',
  level: 'at-risk',
  sentence: { code: 'verdict.at-risk', params: { name: 'kv', alive: 2, voters: 3, needs: 2 } },
  why: null,
  since: 5,
  leader: null,
  quorum: {
    voters: 3,
    needs: 2,
    rule: 'majority',
    alive: { optimistic: 2, pessimistic: 2 },
    margin: { optimistic: 0, pessimistic: 0 },
    zones: [],
  },
  members: [],
  cuts: [{ from: 'a', to: 'b', by: 'member' }],
};

test('migrates a data folder of schema 4 with its clusters, alerts, receivers and notifications', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-schema-'));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const file = new DatabaseSync(path.join(folder, 'state.db'));
  const db = connect(file);
  await migrate(file, 4);
  const json = JSON.stringify;
  const addEvent = file.prepare(
    'insert into event (key, at, kind, severity, monitor, cluster, title, detail) values (?, ?, ?, ?, ?, ?, ?, ?)',
  );
  addEvent.run(
    '1',
    5,
    'cluster.level',
    'warning',
    'm',
    'kv',
    json(cluster.sentence),
    json({ words: cluster }),
  );
  const created = { code: 'channel.created', params: { name: 'pager' } };
  addEvent.run('2', 6, 'channel.changed', 'info', 'm', null, json(created), json({ id: 'ch-1' }));
  const labels = { needs: 'care', words: 'few' };
  addEvent.run(
    '3',
    7,
    'alert.firing',
    'warning',
    'm',
    null,
    json({ code: 'x', params: {} }),
    json({ labels }),
  );
  const world = { nodes: [], clusters: [cluster], alerts: [{ labels }], monitor: {} };
  file
    .prepare('insert into checkpoint (event_id, at, world) values (1, 5, ?)')
    .run(zstdCompressSync(json(world)));
  const last = { at: 4, firing: ['a'], resolved: [] };
  const memory = { id: 'g', receiver: 'channel:ch-1', told: last, underway: [{ key: 'k', told: last }] };
  file.prepare("insert into notification_group values ('g', 'channel:ch-1', ?)").run(json(memory));
  const version = file.prepare('insert into channel_version values (?, 1, ?, ?, 6, null)');
  version.run('ch-1', 'created', json({ name: 'pager' }));
  const message = file.prepare(
    "insert into outbox values (?, 'channel:ch-1', 0, 'g', ?, '[]', ?, 0, 1, 1, null, null)",
  );
  message.run('waits', '{"status":"firing"}', 'waiting');
  message.run('went', '{"status":"firing"}', 'sent');
  await db.destroy();

  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  const everything = { from: null, to: null, kinds: [], cluster: null, node: null };
  const { events } = await reader.readEvents(everything, 10, null);
  const kv = reduceAll(events.toReversed()).clusters.get('kv');
  assert.deepEqual(
    [kv?.quorum?.quorumSize, kv?.brokenLinks, kv?.sentence.params.quorumSize],
    [2, cluster.cuts, 2],
  );
  assert.deepEqual(
    events.map(({ kind, title }) => [kind, title.code]),
    [
      ['alert.firing', 'x'],
      ['receiver.changed', 'receiver.created'],
      ['cluster.level', 'verdict.at-risk'],
    ],
  );
  assert.deepEqual(events[0]?.detail.labels, labels, 'labels are the users own');
  const checkpoint = await reader.checkpointBefore(5);
  assert.deepEqual(checkpoint?.projection.clusters, [kv]);
  assert.deepEqual(checkpoint.projection.alerts?.[0]?.labels, labels);
  const [group] = await reader.groups();
  assert.deepEqual([group?.lastDelivery, group?.inFlight], [last, [{ key: 'k', lastDelivery: last }]]);
  assert.deepEqual(
    (await reader.latest('receivers')).map(({ id, draft }) => [id, draft]),
    [['ch-1', { name: 'pager' }]],
  );
  const bodies = (await reader.recentOutbox(10)).map(({ key, payload }) => [
    key,
    payload.length === 0 ? '' : zstdDecompressSync(payload).toString(),
  ]);
  assert.deepEqual(Object.fromEntries(bodies), { waits: '{"status":"firing"}', went: '' });
  await Promise.all([writer.close(), reader.close()]);
});

test('a data folder of a newer version is not opened, and stays as it is', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-newer-'));
  t.after(() => rm(folder, { recursive: true, force: true }));
  await (await openStateWriter(folder)).close();
  const version = (change = ''): unknown => {
    const file = new DatabaseSync(path.join(folder, 'state.db'));
    if (change !== '') file.exec(change);
    const found = file.prepare('select version from schema_version').get()?.version;
    file.close();
    return found;
  };
  const known = Number(version());
  version('update schema_version set version = 1000');
  await assert.rejects(openStateWriter(folder), {
    message: `this data folder was written by a newer Quorate (schema 1000, this one knows ${known}); start that version or another folder`,
  });
  assert.equal(version(), 1000);
});
