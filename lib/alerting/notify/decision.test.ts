import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { diversionOf, mismatchesOf } from './decision.ts';

const loaded = loadConfig(
  `notify:
  route:
    receiver: ops
    routes:
      - { receiver: db, matchers: ['team="db"'], routes: [{ receiver: pager, matchers: ['severity="page"', 'env="prod"'] }] }
      - { receiver: pager, matchers: ['team="web"', 'severity="page"', 'env="prod"'] }
  receivers: [{ name: ops }, { name: db }, { name: pager }]
`,
  'q.yml',
);
assert.ok(loaded.ok);
const { route } = loaded.config.notify ?? assert.fail('no notify block');
const why = (receiver: string, labels: Readonly<Record<string, string>>) =>
  mismatchesOf(route, `file:${receiver}`, labels)?.map(({ matcher, value }) => `${matcher.name} ${value}`);

test('the route that comes closest says what would have to differ', () => {
  assert.deepEqual(why('pager', { team: 'db', severity: 'info', env: 'prod' }), ['severity info']);
  assert.deepEqual(why('pager', { team: 'web', severity: 'page' }), ['env ']);
  assert.deepEqual(why('db', { team: 'web' }), ['team web']);
});

test('the route that takes an alert away is a child, or an earlier one that doesn’t continue', () => {
  const taker = (tree: typeof route, receiver: string, labels: Readonly<Record<string, string>>) => {
    const found = diversionOf(tree, `file:${receiver}`, labels);
    return found === null ? null : `${found.kind} ${found.route.receiver}`;
  };
  const page = { team: 'db', severity: 'page', env: 'prod' };
  assert.equal(taker(route, 'ops', page), 'child file:db');
  assert.equal(taker(route, 'db', page), 'child file:pager');
  assert.equal(taker(route, 'pager', page), null);
  const behind = (continues: boolean) => ({
    ...route,
    routes: [{ ...route, routes: [], continue: continues }, ...route.routes],
  });
  assert.equal(taker(behind(false), 'pager', page), 'earlier file:ops');
  assert.equal(taker(behind(true), 'pager', page), null);
});

test('an alert that fits is taken by another route, and an unknown receiver has no route', () => {
  assert.deepEqual(why('ops', { team: 'db' }), []);
  assert.equal(why('other', {}), undefined);
});
