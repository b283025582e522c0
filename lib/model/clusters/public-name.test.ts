import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NO_TITLES } from '../titles.ts';
import { withPublicNames } from './public-name.ts';

test('a title gets the first free number, and a written name never changes', () => {
  const titles = { ...NO_TITLES, cluster: { a: 'Shop', b: 'Shop', c: 'Shop', d: 'Mail', e: 'Internal' } };
  const components = [
    ...['a', 'b', 'c', 'd', 'untitled'].map((cluster) => ({ cluster, name: cluster })),
    { cluster: 'e', name: 'Mail' },
    { cluster: 'f', name: 'Shop (2)' },
  ];
  assert.deepEqual(
    withPublicNames(components, titles).map(({ name }) => name),
    ['Shop', 'Shop (3)', 'Shop (4)', 'Mail (2)', 'untitled', 'Mail', 'Shop (2)'],
  );
});
