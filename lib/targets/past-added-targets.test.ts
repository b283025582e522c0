import assert from 'node:assert/strict';
import { test } from 'node:test';

import { removedTargetAt } from './past-added-targets.ts';
import type { AddedTarget } from './added-target.ts';

const target = (
  id: string,
  addedAt: number,
): Pick<AddedTarget, 'id' | 'kind' | 'address' | 'scheme' | 'path' | 'name' | 'addedAt' | 'actor'> => ({
  id,
  kind: 'exporter',
  address: `10.0.0.1:${addedAt}`,
  scheme: 'http',
  path: '/metrics',
  name: 'web',
  addedAt,
  actor: null,
});
const event = (code: string, detail: Partial<ReturnType<typeof target>>) => ({
  title: { code, params: {} },
  detail: { ...detail },
});

test('includes targets that were removed since, but not those that were added since', () => {
  const [stays, goes, comes, passes] = [target('s', 1), target('g', 0), target('c', 5), target('p', 6)];
  const since = [
    event('target.added', comes),
    event('target.added', passes),
    event('target.removed', goes),
    event('target.removed', passes),
  ];
  assert.deepEqual(removedTargetAt([stays, comes], since), [goes, stays]);
  assert.deepEqual(removedTargetAt([stays, comes], []), [stays, comes]);
  assert.deepEqual(
    removedTargetAt([{ ...stays, targets: [] }], []),
    [stays],
    'its current targets are not shown in the past',
  );
  assert.deepEqual(
    removedTargetAt([stays, comes], [event('target.added', { id: 'c' })]),
    [stays],
    'recorded long ago',
  );
});
