import assert from 'node:assert/strict';
import { test } from 'node:test';

import { listIn, scopeIn, withScope } from './scope.ts';

const ODD = String.raw`a"} $& \(b`;

test('the subject of a query can be replaced, wherever the query names it', () => {
  const query = 'rate(a{cluster="x", node="n1", code="500"}[1m]) and a{node="n1"}';
  assert.deepEqual(scopeIn(query), {
    kind: 'node',
    name: 'n1',
    labels: { node: 'n1', cluster: 'x' },
    choices: 'group by (node, cluster) (a{code="500", node!=""})',
  });
  const other = withScope(query, { cluster: 'y', node: ODD });
  assert.deepEqual(scopeIn(other)?.labels, { node: ODD, cluster: 'y' });
  assert.equal(withScope(other, { cluster: 'x', node: 'n1' }), query);
});

test('several subjects, a pattern or an exclusion are no subject', () => {
  for (const query of ['a{node="a"} / a{node="b"}', 'a{node=~"a.*"}', 'a{node!="a"}', 'a{node=~"a|b"}', 'a'])
    assert.equal(scopeIn(query), null, query);
});

test('a list of machines is told from a pattern, and from a list of other things', () => {
  assert.deepEqual(listIn(String.raw`a{instance=~"(db\\.1:80|db2)"}`)?.values, ['db.1:80', 'db2']);
  for (const query of ['a{instance=~"db.*|web"}', 'a{code=~"500|503"}', 'a{instance!~"a|b"}'])
    assert.equal(listIn(query), null, query);
});
