import assert from 'node:assert/strict';
import { test } from 'node:test';

import { namingOf } from './naming.ts';

const node = (id: string, job: string, address: string | null, isOnly = true) => ({
  id,
  job,
  address,
  isOnly,
  url: `http://${id}/`,
});
const title = (id: string, text: string) => ({ kind: 'cluster', id, title: text }) as const;

test('the node of a check is named after it, unless somebody has named that node', () => {
  const { titles } = namingOf(
    [title('api', 'old'), title('api', '商店首页'), title('ping', 'Router')],
    [
      node('a:80', 'front', 'a:80'),
      node('api.a:80', 'api', 'a:80'),
      node('ready.a:80', 'ready', 'a:80', false),
      node('worker-1', 'batch', null),
      node('r1', 'ping', null),
    ],
    [],
  );
  assert.deepEqual(titles.node, {
    'a:80': 'front',
    'api.a:80': '商店首页',
    'ready.a:80': 'ready (a:80)',
    r1: 'Router',
  });
});

test('a paused check stays a check, and leaves its bare address to others', () => {
  const { titles, checks } = namingOf(
    [title('api', 'API')],
    [],
    [{ id: 'api', address: 'a:80', url: 'http://a/' }],
  );
  assert.deepEqual(checks, { api: { node: null, url: 'http://a/' } });
  assert.deepEqual(titles.node, { 'api.a:80': 'API' });
});
