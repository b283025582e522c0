import assert from 'node:assert/strict';
import { test } from 'node:test';

import { placesOf } from '#lib/alerting/api/alert-places.ts';
import { engine } from '#lib/engine/testdata/engine.ts';
import type { LiveCluster, LiveNode } from '#lib/detection/live.ts';
import { eventDto } from '#lib/events/api/dto.ts';
import { projectionFromJson } from '#lib/events/projection.ts';
import type { AlertStatus, DiagnosisStatus, NodeStatus } from '#lib/events/projection.ts';
import type { Event } from '#lib/model/event.ts';
import { LEVELS } from '#lib/model/clusters/node.ts';

import { briefRowDto, clusterDto, clusterRowDto, countStates, nodeDto, nodeRowDto } from './dto.ts';
import type { ClustersState } from './dto.ts';

const live = await engine.detection.changesSince(0);
const [node, cluster, detail] = [live.nodes[0], live.clusters[0], await engine.detection.node('x')];
assert.ok(node !== undefined && cluster !== undefined && detail !== null);
const AT = live.at;
const iso = (at: number): string => new Date(at).toISOString();

const statusOf = (changes: Partial<NodeStatus>): NodeStatus => ({ ...node.status, ...changes });
const shown = (changes: Partial<ClustersState> = {}): ClustersState => ({
  at: AT,
  nodes: new Map([['x', node]]),
  clusters: new Map(),
  places: [],
  failingJobs: [],
  strips: new Map(),
  ...changes,
});
const changed = (
  changes: Partial<LiveCluster['status']>,
  numbers: Partial<LiveCluster> = {},
): LiveCluster => ({
  ...cluster,
  ...numbers,
  status: { ...cluster.status, ...changes },
});

test('a brief row stays the same while only φ moves, until a member is suspect', () => {
  const member = { node: 'x', membership: 'voter', role: 'follower', nativeRole: null, term: null } as const;
  const members = [{ ...member, leader: null, agrees: null, readError: null }];
  const rowAt = (phi: number, state: NodeStatus['state']) =>
    briefRowDto(
      changed({ members }, { mostSuspect: { node: 'x', phi, downLimit: 8, spark: [phi] } }),
      shown({
        nodes: new Map([['x', { ...node, status: statusOf({ state }) }]]),
        strips: new Map([[cluster.status.id, [{ from: 0, to: phi, level: 'healthy' }]]]),
      }),
      'en',
    );
  assert.deepEqual(rowAt(1, 'up'), rowAt(2, 'up'));
  assert.equal(rowAt(4, 'suspect').summary.mostSuspect?.node, 'x');
});

/** Reverses the text after it, so that a name can pretend to be another one. */
const TRICK = '\u202e';

test('text from other systems can’t hide characters', () => {
  const tricky: LiveNode = {
    ...node,
    status: statusOf({ name: `kv-1${TRICK}gnp`, labels: { zone: `a${TRICK}` } }),
  };
  const row = nodeRowDto(tricky, shown());
  const probe = { at: AT, outcome: 'http-status', rttMs: null, error: `HTTP 500 ${TRICK}` } as const;
  const page = nodeDto(tricky, { ...detail, recent: [probe] }, shown(), 'm', 'en');
  const member = cluster.status.members.map((each) => ({ ...each, readError: `no ${TRICK}` }));
  const whole = clusterDto(changed({ members: member }), shown(), 'en');
  for (const text of [row.name, row.labels.zone, page.lastProbe?.error, whole.members[0]?.readError]) {
    assert.ok(text !== undefined && text !== null);
    assert.doesNotMatch(text, /\u202e/);
    assert.match(text, /202e/i, 'it is shown by its number');
  }
});

test('each node counts once: by its state, or as in maintenance', () => {
  const states = ['up', 'up', 'suspect', 'down', 'unknown', 'recovering'] as const;
  const counts = countStates([
    ...states.map((state) => statusOf({ state })),
    statusOf({ state: 'down', flags: ['maintenance', 'flapping'] }),
    statusOf({ state: 'up', flags: ['restarted'] }),
  ]);
  assert.deepEqual(counts, { up: 3, suspect: 1, down: 1, unknown: 1, recovering: 1, maintenance: 1 });
});

test('what is wrong is shown until the cluster is healthy again, or for as long as it doesn’t affect its health', () => {
  const diagnosis: DiagnosisStatus = {
    since: AT - 5000,
    nodes: ['x'],
    news: [{ code: 'ui.heading.one-well', params: { name: 'kv' } }],
    next: null,
  };
  for (const level of LEVELS)
    for (const isQuiet of [undefined, false, true]) {
      const { verdict } = clusterRowDto(
        changed({ level, diagnosis: { ...diagnosis, isQuiet } }),
        shown(),
        'en',
      );
      const isShown = level !== 'healthy' || isQuiet === true;
      assert.deepEqual(
        verdict.diagnosis && [
          verdict.diagnosis.since,
          verdict.diagnosis.news[0]?.text,
          verdict.diagnosis.isQuiet,
        ],
        isShown ? [iso(AT - 5000), 'kv is healthy.', isQuiet === true] : null,
        `${level} ${isQuiet}`,
      );
    }
  assert.equal(clusterRowDto(cluster, shown(), 'en').verdict.diagnosis, null);
});

test('alerts about a member count for its clusters, unless they name another one', async () => {
  const alerts = (
    [
      {},
      { labels: { cluster: 'x' } },
      { labels: { cluster: 'other', node: 'x' } },
      { labels: { node: 'y' } },
      { labels: {} },
      { severity: 'warning' },
      { severity: 'info' },
      { severity: 'warning', state: 'pending' },
      { state: 'suppressed' },
    ] as Partial<AlertStatus>[]
  ).map((changes, i): AlertStatus => ({
    ...{
      id: String(i),
      ruleId: 'u',
      rule: 'U',
      state: 'firing',
      severity: 'critical',
      labels: { node: 'x' },
    },
    ...{ annotations: {}, since: 0, firedAt: 0, value: null, limit: null, forMs: 0, ...changes },
  }));
  const places = placesOf(projectionFromJson({ ...(await engine.history.projectionAt(AT)), alerts }));
  const { summary } = clusterRowDto(cluster, shown({ places }), 'en');
  assert.deepEqual(summary.firing, { critical: 2, warning: 2, pending: 1, suppressed: 1 });
});

test('a failing probe makes its job critical before it has an alert', () => {
  const statuses = [['x'], ['y']].map(
    (failingJobs) => clusterRowDto(cluster, shown({ failingJobs }), 'en').status,
  );
  assert.deepEqual(statuses, ['critical', 'healthy']);
});

test('a member that isn’t monitored counts as unknown, and only voters stand for the quorum', () => {
  const [member] = cluster.status.members;
  assert.ok(member !== undefined);
  const members = [
    member,
    { ...member, node: 'gone' },
    { ...member, node: 'learner', membership: 'learner' as const },
  ];
  const { summary } = clusterRowDto(changed({ members }), shown(), 'en');
  assert.deepEqual(
    [summary.voters, summary.nodes.up, summary.nodes.unknown],
    [
      [
        { node: 'x', state: 'up', isCutOff: false },
        { node: 'gone', state: 'unknown', isCutOff: false },
      ],
      1,
      0,
    ],
  );
});

test('the age of a reading is never negative, although members have their own clocks', () => {
  for (const [observedAt, age] of [
    [AT - 1500, 1500],
    [AT + 20, 0],
    [null, null],
  ] as const)
    assert.equal(clusterRowDto(changed({}, { observedAt }), shown(), 'en').readingAgeMs, age);
});

test('a node lists which members hear it, in each of its clusters', () => {
  const peer = { rttMs: null, lastHeardMs: 20, observedAt: null, source: 'status', up: true } as const;
  const peers: LiveCluster['peers'] = [
    { ...peer, from: 'a', to: 'x', by: 'member' },
    { ...peer, from: 'b', to: 'x', by: 'member', up: false },
    { ...peer, from: 'x', to: 'a', by: 'member' },
    { ...peer, from: 'monitor', to: 'x', by: 'monitor' },
  ];
  const clusters = new Map([
    ['kv', changed({ id: 'kv' }, { peers })],
    ['px', changed({ id: 'px' }, { peers: peers.slice(0, 1) })],
  ]);
  assert.deepEqual(
    nodeDto(node, detail, shown({ clusters }), 'm', 'en').heardBy.map((each) =>
      Object.values(each).join(' '),
    ),
    ['a kv true 20', 'b kv false 20', 'a px true 20'],
  );
});

test('an event leaves out the state that is stored with it, which the API has elsewhere', () => {
  const event: Event = {
    id: '5',
    key: 'k',
    at: AT,
    kind: 'leader.elected',
    severity: 'info',
    monitor: 'm',
    actor: null,
    cluster: 'kv',
    node: 'x',
    title: { code: 'ui.heading.one-well', params: { name: 'kv' } },
    detail: { status: { members: [] }, alerts: ['a'], term: 5 },
  };
  assert.deepEqual(eventDto(event, 'en'), {
    ...event,
    at: iso(AT),
    title: { ...event.title, text: 'kv is healthy.' },
    detail: { term: 5 },
  });
});
