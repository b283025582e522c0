import assert from 'node:assert/strict';
import { test } from 'node:test';

import { matchesAll } from './word-filter.ts';

test('a search finds what contains all of its words, wherever and in whichever case', () => {
  const texts = ['NodeDown', 'up == 0', '节点离线'];
  for (const [search, isFound] of [
    ['', true],
    ['  ', true],
    ['node', true],
    ['0 NODE', true],
    ['node up gone', false],
    ['离线', true],
    ['down up', true],
    ['downup', false],
  ] as const)
    assert.equal(matchesAll(search, texts), isFound, search);
  assert.equal(matchesAll('a', []), false);
});
