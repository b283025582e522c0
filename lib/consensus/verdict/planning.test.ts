import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { ClusterStatus } from '#lib/events/projection.ts';
import { hasUnplannedFault } from '#lib/model/clusters/finding.ts';

import { plainGroup } from '../plain-group.ts';
import { statusOf } from '../testdata/judged.ts';
import type { Case } from '../testdata/judged.ts';

/** The findings once a case has lasted. Planned ones have a star. */
const after = (ms: number, given: Case): ClusterStatus =>
  statusOf({ ...given, before: statusOf(given), now: ms });
const listed = ({ findings = [] }: ClusterStatus): string =>
  findings
    .map(({ kind, subjects, isPlanned }) => [`${kind}${isPlanned ? '*' : ''}`, ...subjects].join(' '))
    .join(', ');

test('a maintenance explains that its member is away, and the margin that follows', () => {
  const status = after(60_000, { states: 'uud', maintained: ['n3'] });
  assert.equal(listed(status), 'no-spare*, maintenance n3, down* n3');
  assert.deepEqual([status.level, hasUnplannedFault(status)], ['at-risk', false]);
});

test('another member that is down counts at once, and is named first', () => {
  const status = after(0, { states: 'uuudd', maintained: ['n4'] });
  assert.equal(listed(status), 'no-spare, down n5, down* n4');
  assert.ok(hasUnplannedFault(status));
});

test('any other fault counts once it has lasted', () => {
  const faults: Partial<Case>[] = [
    { states: 'uuusd' },
    { stalled: true },
    { broken: [{ from: 'n1', to: 'n2' }] },
    { slow: { disks: ['n2'], stalls: [], requests: [] } },
    { uncounted: new Map([['n2', 'stuck']]) },
  ];
  for (const fault of faults) {
    const given = { states: 'uuuud', maintained: ['n5'], ...fault };
    assert.deepEqual(
      [1000, 10_000].map((ms) => hasUnplannedFault(after(ms, given))),
      [false, true],
      Object.keys(fault)[0],
    );
  }
});

test('harm to the data counts at once, even on the member in maintenance', () => {
  const given = { states: 'uuuud', maintained: ['n5'], uncounted: new Map([['n5', 'diverged']] as const) };
  assert.ok(hasUnplannedFault(after(0, given)));
});

test('nothing is planned while writes fail', () => {
  const status = after(0, { states: 'udd', leader: 'none', maintained: ['n2', 'n3'] });
  assert.equal(listed(status), 'quorum-lost, down n2 n3');
});

test('in a job, too, a maintenance doesn’t explain that another node fails its checks', () => {
  const plain = { labels: {}, readError: null };
  const nodes = [
    { ...plain, node: 'a', state: 'down', isMaintained: true },
    { ...plain, node: 'b', state: 'up', condition: { kind: 'errors', share: 0.5, error: '500' } },
  ] as const;
  const status = plainGroup(
    'web',
    'heartbeats',
    nodes,
    plainGroup('web', 'heartbeats', nodes, null, 0),
    10_000,
  );
  assert.equal(listed(status), 'nodes-away, condition b, down* a');
});

test('after a planned stop, failing writes become an outage only once a failover should be over', () => {
  const stopped = {
    states: 'duu',
    leader: 'none',
    leaderless: true,
    maintained: ['n1'],
    seen: { n1: { since: 0 } },
  } as const;
  const failure = { outcome: 'failed', did: 'write', sentAt: 0, at: 0 } as const;
  const limits = { intervalMs: 5000, timeoutMs: 5000, slowMs: 300, address: null };
  const write = { limits, last: failure, recent: [failure], wasReached: true, failure, silent: [] };
  const clients = { members: new Map(), failing: new Map(), writable: [], writers: 'any', write } as const;
  const isOutage = (now: number, more: Partial<Case> = {}) =>
    statusOf({ ...stopped, facts: { clients }, now, ...more }).isOutage === true;
  assert.deepEqual([isOutage(16_000), isOutage(17_000)], [false, true]);
  assert.equal(statusOf({ ...stopped, now: 16_000 }).level, 'lost');
  assert.ok(isOutage(6000, { maintained: ['n2'] }), 'another member is in maintenance');
  assert.ok(isOutage(6000, { states: 'duuud' }), 'another member is down, too');
  assert.ok(isOutage(6000, { states: 'uuu' }), 'it hasn’t stopped');
});
