import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NodeState } from '#lib/model/clusters/node.ts';

import { failoverQuorum, quorumOf } from './quorum.ts';

/** `states`: u(p), s(uspect), d(own), ? (unknown); `brokenLinks`: pairs of voters that can't exchange messages. */
const of = (states: string, ...brokenLinks: readonly string[]): string => {
  const names: Record<string, NodeState> = { u: 'up', s: 'suspect', d: 'down', '?': 'unknown' };
  const voters = [...states].map((letter, i) => ({
    node: String(i + 1),
    zone: null,
    state: names[letter] ?? 'unknown',
  }));
  const { margin } = quorumOf(
    voters,
    brokenLinks.map(([from = '', to = '']) => ({ from, to })),
  );
  return `${margin.pessimistic} ${margin.optimistic}`;
};
const is = (states: string, brokenLinks: readonly string[], want: string): void => {
  test(`${states} ${brokenLinks.join(' ')} survives ${want}`, () =>
    assert.equal(of(states, ...brokenLinks), want));
};

is('uuuuu', [], '2 2');
is('uuusd', [], '0 1');
is('uuddd', [], '-1 -1');
is('uu???', [], '-1 2');
is('uuuuu', ['12', '13', '14', '15'], '1 1'); // 1 is running but isolated
is('uuuuu', ['15'], '2 2'); // any three voters include one that reaches the other two
is('uuuuu', ['13', '14', '23', '24'], '0 0'); // 5 connects both halves
is('uuuuu', ['13', '14', '15', '23', '24', '25'], '0 0'); // 3, 4 and 5 are a majority
is('uuuuu', ['13', '14', '15', '23', '24', '25', '35', '45'], '-1 -1'); // three partitions: 1 and 2, 3 and 4, 5
is('uuuuu', ['13', '14', '24', '25', '35'], '1 1'); // a ring
is('uuu', ['12', '13'], '0 0');
is('u', [], '0 0');

/** `sentinels`, then `servers`, the first of which leads; l: a running server that can't take over. */
const failover = (sentinels: string | null, servers: string, isLed = true): string => {
  const names: Record<string, NodeState> = { u: 'up', s: 'suspect', d: 'down', l: 'up' };
  const nodes = (states: string, prefix: string) =>
    [...states].map((letter, i) => ({
      node: `${prefix}${i}`,
      zone: `z${i}`,
      state: names[letter] ?? 'unknown',
      isReady: letter === 'u',
    }));
  const { margin, zones } = failoverQuorum({
    sentinels: sentinels === null ? null : nodes(sentinels, 's'),
    servers: nodes(servers, 'm').map((each) =>
      each.state === 'suspect' ? { ...each, isReady: null } : each,
    ),
    leader: { state: isLed ? 'one' : 'none', node: isLed ? 'm0' : null },
    broken: [],
  });
  const needed = zones.filter(({ losesQuorum }) => losesQuorum).map(({ zone }) => zone);
  return [margin.pessimistic, margin.optimistic, ...needed].join(' ');
};

test('a master tolerates as many failures as sentinels and replicas can replace it', () => {
  for (const [sentinels, servers, want] of [
    ['uuu', 'uuu', '2 2'], // any two: the last replica still takes over, or the master goes on without sentinels
    ['uuu', 'uu', '1 1'],
    ['uuu', 'uul', '1 1'],
    ['uuu', 'usu', '1 2'],
    ['uud', 'uuu', '1 1 z0'], // the master would be lost together with the majority of sentinels
    ['udd', 'uuu', '0 0 z0'],
    ['ddd', 'uuu', '0 0 z0'],
    ['uuu', 'u', '0 0 z0'],
    ['uuu', 'ull', '0 0 z0'],
  ] as const)
    assert.equal(failover(sentinels, servers), want, `${sentinels} ${servers}`);
});

test('without a master, both a majority of sentinels and a replica are needed', () => {
  for (const [sentinels, servers, want] of [
    ['uuu', 'duu', '1 1'],
    ['uuu', 'ddu', '0 0 z2'],
    ['uuu', 'ddd', '-1 -1 z0 z1 z2'],
    ['udd', 'duu', '-1 -1 z0 z1 z2'],
  ] as const)
    assert.equal(failover(sentinels, servers, false), want, `${sentinels} ${servers}`);
});

test('where nobody votes, every replica that can take over is a failure to spare', () => {
  assert.equal(failover(null, 'uuu'), '2 2');
  assert.equal(failover(null, 'uud'), '1 1');
  assert.equal(failover(null, 'ull'), '0 0 z0');
  assert.equal(failover(null, 'duu', false), '1 1');
});
