import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { JsonObject, NewEvent } from '#lib/model/event.ts';

import { emptyProjection } from './projection.ts';
import { kindsThatMove, timeline } from './timeline.ts';

const event = (at: number, kind: NewEvent['kind'], node: string | null, detail: JsonObject): NewEvent => ({
  key: `k-${at}`,
  at,
  kind,
  severity: 'info',
  monitor: 'm',
  actor: null,
  cluster: null,
  node,
  title: { code: kind, params: {} },
  detail,
});
const ALL = { from: 0, to: 100, cluster: null, node: null, kinds: ['state'] as const };
const shown = (events: readonly NewEvent[]): string =>
  timeline(emptyProjection, events, ALL)
    .lanes.flatMap((lane) => lane.segments.map((segment) => `${segment.from}-${segment.to} ${segment.value}`))
    .join(', ');

test('shows each state of a node as a segment of its lane', () => {
  assert.equal(
    shown([
      event(10, 'node.added', 'a', {}),
      event(20, 'node.up', 'a', { state: 'up' }),
      event(50, 'node.down', 'a', { state: 'down' }),
    ]),
    '10-20 unknown, 20-50 up, 50-100 down',
  );
});

test('leaves a gap for the time in which the monitor was offline, even while it still is', () => {
  const lost = [
    event(10, 'node.added', 'a', { state: 'up' }),
    event(40, 'monitor.isolated', null, { isolatedSince: 30 }),
  ];
  assert.equal(shown(lost), '10-30 up');
  const back = event(70, 'monitor.isolated', null, { isolatedSince: null });
  assert.equal(
    shown([...lost, back, event(80, 'node.down', 'a', { state: 'down' })]),
    '10-30 up, 70-80 up, 80-100 down',
  );
});

test('leaves a gap for the time in which the monitor was not running', () => {
  assert.equal(
    shown([
      event(10, 'node.added', 'a', { state: 'up' }),
      event(60, 'monitor.started', null, { lastAliveAt: 30 }),
      event(70, 'node.down', 'a', { state: 'down' }),
    ]),
    '10-30 up, 60-70 up, 70-100 down',
  );
});

test('shows the members of a cluster since they joined it, even if their state never changes', () => {
  const member = (node: string): JsonObject => ({
    ...{ node, membership: 'voter', role: 'follower', nativeRole: null, term: null, leader: null },
    ...{ agrees: null, readError: null },
  });
  const status = (...nodes: string[]): JsonObject => ({
    ...{ id: 'kv', name: 'kv', system: 'raft', protocol: 'raft', level: 'healthy', since: 0, why: null },
    ...{ sentence: { code: 's', params: {} }, leader: null, quorum: null, brokenLinks: [] },
    members: nodes.map(member),
  });
  const level = (at: number, ...nodes: string[]): NewEvent => ({
    ...event(at, 'cluster.level', null, { status: status(...nodes) }),
    cluster: 'kv',
  });
  const events = [
    ...['a', 'b', 'other'].map((node) => event(10, 'node.added', node, { state: 'up' })),
    level(20, 'a', 'b'),
    level(50, 'a'),
  ];
  const { lanes } = timeline(emptyProjection, events, { ...ALL, cluster: 'kv' });
  assert.deepEqual(
    lanes.map(({ subject, segments }) => [subject, segments.map(({ from, to }) => `${from}-${to}`).join()]),
    [
      ['a', '20-100'],
      ['b', '20-50'],
    ],
  );
});

test('builds the same lanes without the events that cannot change them', () => {
  const status = {
    id: 'kv',
    name: 'kv',
    system: 'raft',
    protocol: 'raft',
    level: 'healthy',
    sentence: { code: 's', params: {} },
    why: null,
    since: 20,
    leader: null,
    quorum: null,
    members: [
      {
        node: 'a',
        membership: 'voter',
        role: 'leader',
        nativeRole: null,
        term: null,
        leader: 'a',
        agrees: true,
        readError: null,
      },
    ],
    brokenLinks: [],
  };
  const events = [
    event(10, 'node.added', 'a', { state: 'up' }),
    { ...event(20, 'leader.elected', null, { status }), cluster: 'kv' },
    event(30, 'notification.failed', null, {}),
    event(60, 'monitor.started', null, { lastAliveAt: 40 }),
    event(70, 'node.down', 'a', { state: 'down' }),
    { ...event(80, 'cluster.level', null, { status: { ...status, level: 'lost' } }), cluster: 'kv' },
  ];
  for (const [kind, read] of [
    ['level', 3],
    ['role', 3],
    ['state', 3],
  ] as const) {
    const query = { ...ALL, kinds: [kind] };
    const kinds = kindsThatMove(query);
    const enough = events.filter((each) => kinds.includes(each.kind));
    const { lanes } = timeline(emptyProjection, events, query);
    assert.equal(enough.length, read);
    assert.ok(lanes.length === 1);
    assert.deepEqual(timeline(emptyProjection, enough, query).lanes, lanes);
  }
});
