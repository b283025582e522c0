import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NodeStatus } from '#lib/events/projection.ts';

import { failedDomains, sharedPlace } from './places.ts';

/** `host rack zone`; a dash stands for none. */
const nodeOf = (id: string, text: string, state: NodeStatus['state'] = 'down'): NodeStatus => {
  const [host = '', rack = '', zone = ''] = text.split(' ');
  const labels = Object.fromEntries(Object.entries({ host, rack, zone }).filter(([, name]) => name !== '-'));
  return {
    ...{ id, name: id, labels, state, flags: [], since: 0 },
    certainty: { kind: 'inferred', confidence: 1 },
    incarnation: { id: null, startedAt: null },
  };
};

test('nodes that failed together are named by the smallest place that they share', () => {
  const placeOf = (...texts: readonly string[]) => sharedPlace(texts.map((text, i) => nodeOf(`n${i}`, text)));
  for (const [place, nodes] of [
    ['host h1', ['h1 r1 a', 'h1 r1 a', 'h1 r1 a']],
    ['rack r1', ['h1 r1 a', 'h2 r1 a', 'h3 r1 a']],
    ['zone a', ['h1 r1 a', 'h2 r2 a', 'h3 - a']],
    [null, ['h1 r1 a', 'h2 r1 b', 'h3 r1 c']], // racks of different zones
    [null, ['h1 r1 a', 'h2 r1 a']], // two may be a coincidence
    [null, ['- - -', '- - -', '- - -']],
    [null, []],
  ] as const)
    assert.equal(placeOf(...nodes), place, nodes.join());
});

test('a place has failed if it has several nodes, and none of them is left', () => {
  const nodes = [
    nodeOf('a', 'h1 r1 a'),
    nodeOf('b', 'h1 r1 a'),
    nodeOf('c', 'h2 r1 a', 'up'),
    nodeOf('d', 'h3 r1 b'),
    nodeOf('e', 'h4 r1 b'),
  ];
  const failedOf = failedDomains(nodes, ({ state }) => state === 'down');
  const namesOf = (id: string): string[] =>
    nodes
      .filter((node) => node.id === id)
      .flatMap(failedOf)
      .map(({ key }) => key.split('\u0000').join(' ').trim());
  assert.deepEqual(namesOf('a'), ['a host h1']);
  assert.deepEqual(namesOf('d'), ['b rack r1', 'b zone b'], 'a host with one node isn’t a place');
  assert.deepEqual([namesOf('c'), namesOf('unknown')], [[], []]);
});
