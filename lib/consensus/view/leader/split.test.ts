import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Statement } from '#lib/consensus/readings/statement.ts';

import { rivalsOf } from './split.ts';

/** Each member is `NODE LEADER VOTERS`. */
const rivals = (...members: string[]) => {
  const statements = members.map((text) => {
    const [node = '', leader = '', voters = ''] = text.split(' ', 3);
    const said: Partial<Statement> = {
      node,
      leader,
      voters: [...voters],
      role: node === leader ? 'leader' : 'follower',
    };
    return said as Statement;
  });
  return rivalsOf('a', statements, [], true);
};

test('a leader is a rival only with a majority of the voters that it lists', () => {
  assert.deepEqual(rivals('a a abc', 'b a abc', 'c c abc'), [], 'deposed');
  assert.deepEqual(
    rivals('a a abcde', 'b a abcde', 'c a abcde', 'd d abcde', 'e d abcde'),
    [],
    'in a minority',
  );
  assert.deepEqual(rivals('a a abc', 'b a abc', 'c c c'), ['c'], 'forced into a cluster of its own');
  assert.deepEqual(rivals('a a a', 'b c abc', 'c c abc'), ['c']);
});
