import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { projectionToJson } from '#lib/events/projection.ts';
import { reduceAll } from '#lib/events/reduce.ts';
import { compileTombs } from '#lib/metrics/tsdb/tomb.ts';
import type { EventKind, NewEvent } from '#lib/model/event.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import { openDatabases } from '../databases.ts';
import { eraseHistory } from './erase.ts';
import { SampleOwnership } from './ownership.ts';

const RUNS = [
  { from: 100, to: 200, clusters: ['kv'], nodes: ['web-1', 'web-2'], addresses: ['127.0.0.1:1'] },
];
const event = (at: number, kind: EventKind, node: string): NewEvent => ({
  key: String(at),
  at,
  kind,
  node,
  cluster: null,
  severity: 'info',
  monitor: 'm',
  actor: null,
  title: { code: kind, params: {} },
  detail: {},
});
/** The user has a `web-1` before and after the sample, and a `web-2` that outlives it. */
const EVENTS = [
  event(10, 'node.added', 'web-1'),
  event(20, 'node.removed', 'web-1'),
  event(110, 'node.added', 'web-1'),
  event(111, 'node.added', 'web-2'),
  event(150, 'node.down', 'web-1'),
  event(210, 'node.removed', 'web-1'),
  event(220, 'node.added', 'web-1'),
  event(230, 'node.down', 'web-1'),
];

test('events and checkpoints lose the sample’s nodes, but not the user’s with the same names', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'sample-'));
  const databases = await openDatabases(folder, false);
  const reader = openStateReader(folder);
  t.after(async () => {
    await reader.close();
    await databases.close();
    await rm(folder, { recursive: true });
  });
  const stored = await databases.state.appendEvents(EVENTS);
  for (const [i, { id, at }] of stored.entries())
    await databases.state.putCheckpoint({
      eventId: id,
      at,
      projection: projectionToJson(reduceAll(stored.slice(0, i + 1))),
    });
  assert.deepEqual(await eraseHistory(databases, RUNS, 300), ['web-2']);
  assert.deepEqual(
    (await reader.eventsAfter('0', 100)).map(({ at }) => at),
    [10, 20, 111, 220, 230],
  );
  for (const [at, nodes] of [
    [10, 'web-1'],
    [150, 'web-2'],
    [230, 'web-2,web-1'],
  ] as const)
    assert.equal((await reader.checkpointBefore(at))?.projection.nodes.map(({ id }) => id).join(), nodes);
});

test('series are the sample’s only while it had their name', () => {
  const ownership = new SampleOwnership(RUNS, { nodes: [], clusters: [] });
  for (const each of EVENTS) ownership.follow(each);
  const deletedOf = compileTombs(ownership.series());
  assert.deepEqual(deletedOf({ __name__: 'quorate_node_state', node: 'web-1' }), [{ from: 100, to: 219 }]);
  assert.equal(deletedOf({ __name__: 'quorate_node_state', node: 'web-2' }), null);
  assert.equal(deletedOf({ __name__: 'kube_node_info', node: 'web-1' }), null);
  assert.equal(deletedOf({ __name__: 'up', job: 'kv', node: 'web-1', instance: '127.0.0.1:2' }), null);
});
