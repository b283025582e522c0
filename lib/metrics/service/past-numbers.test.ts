import assert from 'node:assert/strict';
import { test } from 'node:test';

import { runSync } from '#lib/model/task.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { createPastService, numbersAt } from './past-numbers.ts';
import { createSamples } from './samples.ts';
import type { SelectSeries } from './samples.ts';

const named = (name: string, labels: Labels): Labels => ({ __name__: name, ...labels });
const phi = named('quorate_node_suspicion_phi', { node: 'kv-1', monitor: 'm' });
const commit = named('quorate_cluster_commit_index', { cluster: 'kv' });
const silent = named('quorate_node_silent_seconds', { node: 'kv-1', monitor: 'm' });
const heard = named('quorate_member_heard_by', { cluster: 'kv', node: 'kv-1' });
const applied = named('quorate_member_applied_index', { cluster: 'kv', node: 'kv-1' });

const recorded = () => {
  const samples = createSamples(() => 0);
  const add = (at: number, values: readonly [Labels, number][], stale: readonly Labels[] = []): void =>
    samples.appender().append({ at, values: values.map(([labels, value]) => ({ labels, value })), stale });
  add(100_000, [
    [phi, 0.2],
    [commit, 40],
    [applied, 38],
  ]);
  add(115_000, [
    [phi, 4.1],
    [commit, 44],
    [applied, 38],
    [silent, 3.5],
    [heard, 2],
  ]);
  add(130_000, [[commit, 44]], [phi]);
  return async (...which: Parameters<SelectSeries>) => runSync(samples.select(...which));
};

test('returns the newest sample of the last minute per series, by node, cluster or member', async () => {
  const at = await numbersAt(recorded(), 120_000);
  assert.equal(at.phi.get('kv-1'), 4.1);
  assert.deepEqual(at.commit.get('kv'), { index: 44, advancing: true });
  assert.equal(at.appliedIndex.get('kv/kv-1'), 38);
  assert.deepEqual([at.silentSeconds.get('kv-1'), at.heardBy.get('kv/kv-1')], [3.5, 2]);
  assert.equal((await numbersAt(recorded(), 114_999)).phi.get('kv-1'), 0.2);
});

test('omits values that are stale, older than a minute or in the future', async () => {
  assert.equal((await numbersAt(recorded(), 131_000)).phi.get('kv-1'), undefined, 'it had ended');
  assert.equal(
    (await numbersAt(recorded(), 180_000)).appliedIndex.get('kv/kv-1'),
    undefined,
    'older than a minute',
  );
  assert.deepEqual((await numbersAt(recorded(), 99_000)).phi, new Map());
  assert.deepEqual((await numbersAt(recorded(), 180_000)).commit.get('kv'), { index: 44, advancing: false });
});

test('returns the suspicion of one node over time, and where it ended', async () => {
  const past = createPastService(recorded());
  assert.deepEqual(await past.phi('kv-1', 100_000, 130_000), [
    { at: 100_000, phi: 0.2 },
    { at: 115_000, phi: 4.1 },
    { at: 130_000, phi: null },
  ]);
  assert.deepEqual(await past.phi('kv-1', 100_001, 129_999), [{ at: 115_000, phi: 4.1 }]);
  assert.deepEqual(await past.phi('kv-2', 0, 200_000), []);
});
