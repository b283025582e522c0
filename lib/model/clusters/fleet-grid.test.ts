import assert from 'node:assert/strict';
import { test } from 'node:test';

import { columnKinds, columnsOf, withDependents } from './fleet-grid.ts';

const node = (host: string, state: 'up' | 'down' = 'up') => ({
  id: host,
  labels: { host, zone: 'a' },
  state,
  flags: [],
});

test('failed places are never left out, and one is down only if its nodes in all clusters are', () => {
  const shown = [node('h1'), node('h2'), node('h9', 'down'), node('h10', 'down')];
  const all = [...shown, node('h9'), node('h10', 'down')];
  assert.deepEqual(columnKinds(all), ['host', 'zone']);
  assert.deepEqual(
    columnsOf(shown, all, 'host', 3).map(({ name, isDown }) => `${name} ${isDown}`),
    ['h1 false', 'h9 false', 'h10 true'],
  );
});

test('a cluster stands below its dependency, even in a circle', () => {
  const order = (needs: Record<string, string[]>) =>
    withDependents(Object.entries(needs).map(([id, dependsOn]) => ({ id, dependsOn })))
      .map(({ cluster, depth }) => `${'-'.repeat(depth)}${cluster.id}`)
      .join();
  assert.equal(order({ api: ['db'], other: ['gone'], db: ['dcs'], dcs: [] }), 'dcs,-db,--api,other');
  assert.equal(order({ a: ['b'], b: ['a'] }), 'b,-a');
});
