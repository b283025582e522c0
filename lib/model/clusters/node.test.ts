import assert from 'node:assert/strict';
import { test } from 'node:test';

import { toNodeId } from './node.ts';

test('valid ids stay unchanged, including names with letters and digits of any script', () => {
  for (const name of ['kv-1', '10.0.0.1:2380', '[::1]:2380', '数据库-1', 'сервер', 'é'])
    assert.equal(toNodeId(name), name);
  const made = toNodeId('web 1/\u202e');
  assert.match(made, /^web_1__-[0-9a-f]{8}$/);
  assert.equal(toNodeId(made), made);
});

test('different names have different ids, however long or unusual they are', () => {
  const long = 'n'.repeat(250);
  const names = ['a b', 'a/b', 'a_b', '🦊', '🐢', long, `${long}x`];
  const ids = names.map(toNodeId);
  assert.equal(new Set(ids).size, names.length, ids.join(' '));
  assert.ok(ids.every((id) => id.length <= 200));
});
