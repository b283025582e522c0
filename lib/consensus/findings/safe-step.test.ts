import assert from 'node:assert/strict';
import { test } from 'node:test';

import { safeStep } from './safe-step.ts';
import type { Tried } from './safe-step.ts';
import { risky } from './step.ts';

const clusterWith = (leader: string | null, stoppable: string[]): Tried => ({
  name: 'kv',
  system: 'etcd',
  stoppable,
  leader: { state: leader === null ? 'none' : 'one', node: leader, term: null, since: null, claims: [] },
});

test('a step is shown only if the cluster is no worse for it', () => {
  for (const [does, cluster, isShown] of [
    ['stop', clusterWith('a', ['b']), true],
    ['stop', clusterWith('a', []), false],
    ['erase', clusterWith('a', ['b']), true],
    ['erase', clusterWith(null, ['b']), false],
    ['promote', clusterWith(null, []), true],
    ['promote', clusterWith('a', []), false],
  ] as const) {
    const step = risky(does, { code: 'risky', params: {} }, { code: 'harmless', params: {} });
    assert.equal(safeStep(step, ['b'], [cluster], () => undefined).code === 'risky', isShown, does);
  }
});
