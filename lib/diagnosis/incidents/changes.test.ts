import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NewEvent } from '#lib/model/event.ts';
import { apply, liveProjection } from '#lib/events/reduce.ts';
import type { LiveProjection } from '#lib/events/reduce.ts';
import type {
  AlertStatus,
  ClusterStatus,
  NodeStatus,
  QuorumStatus,
  Summary,
} from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';
import type { Level, NodeState } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';
import { message } from '#lib/messages/message.ts';

import { pastSummary } from '../summary/past-summary.ts';
import { incidentChanges } from './changes.ts';
import { isPartOf } from '../incident-events.ts';

const QUORUM: QuorumStatus = {
  voters: 3,
  quorumSize: 2,
  rule: 'majority',
  alive: { optimistic: 3, pessimistic: 3 },
  margin: { optimistic: 1, pessimistic: 1 },
  zones: [],
};
const START = 1_000_000;

interface Place {
  readonly host?: string;
  readonly rack?: string;
  readonly zone?: string;
}

/** Clusters whose nodes fail and recover on request. Incidents are evaluated every second. */
const createProjection = (
  clusters: Readonly<Record<string, { mustAgree: boolean; nodes: Record<string, Place> }>>,
) => {
  const projection: LiveProjection = liveProjection();
  const emitted: string[] = [];
  let now = START;
  let key = 0;
  const setLevel = (id: string, level: Level): void => {
    const { mustAgree = false, nodes = {} } = clusters[id] ?? {};
    const status: ClusterStatus = {
      id,
      name: id,
      system: 'raft',
      protocol: mustAgree ? 'raft' : 'none',
      level,
      sentence: message('verdict.quorum-lost', {
        reach: 'up',
        lack: 'majority',
        name: id,
        alive: 1,
        voters: 3,
        quorumSize: 2,
      }),
      why: message('why.down', { nodes: 'a node' }),
      since: now,
      leader: null,
      quorum: mustAgree ? QUORUM : null,
      members: Object.keys(nodes).map((node) => ({
        node,
        membership: 'voter',
        role: 'follower',
        nativeRole: null,
        term: null,
        leader: null,
        agrees: null,
        readError: null,
      })),
      brokenLinks: [],
    };
    projection.clusters.set(id, status);
  };
  const setNode = (id: string, state: NodeState): void => {
    const labels = Object.values(clusters).find(({ nodes }) => id in nodes)?.nodes[id] ?? {};
    const status: NodeStatus = {
      id,
      name: id,
      labels: { ...labels },
      state,
      flags: [],
      since: now,
      certainty: { kind: 'certain', confidence: 1 },
      incarnation: { id: null, startedAt: null },
    };
    projection.nodes.set(id, status);
  };
  const evaluate = (): void => {
    for (const draft of incidentChanges(projection, now)) {
      const event: NewEvent = { ...draft, key: String((key += 1)), at: now, monitor: 'm', actor: null };
      apply(projection, event);
      emitted.push(`${draft.kind} ${String(draft.title.params.id)}`);
    }
  };
  for (const [id, { nodes }] of Object.entries(clusters)) {
    setLevel(id, 'healthy');
    for (const node of Object.keys(nodes)) setNode(node, 'up');
  }
  return {
    projection,
    emitted,
    setLevel,
    setNode,
    now: () => now,
    pass: (seconds: number) => {
      for (let second = 0; second < seconds; second++) {
        evaluate();
        now += 1000;
      }
      evaluate();
    },
    kinds: (kind: string) => emitted.filter((line) => line.startsWith(`incident.${kind}`)),
  };
};

const alertOf = (id: string, incident: string): AlertStatus => ({
  id,
  ruleId: 'r',
  rule: 'NodeDown',
  state: 'firing',
  severity: 'critical',
  labels: {},
  annotations: {},
  since: START,
  firedAt: START,
  value: 1,
  limit: null,
  forMs: 0,
  incident,
});

const KV = { mustAgree: true, nodes: { 'kv-1': {}, 'kv-2': {}, 'kv-3': {} } };

test('the cause that is kept is the lock queue, and not the limit that outlasts it for a moment', () => {
  const { projection, pass, setLevel } = createProjection({ kv: KV });
  const loseBy = (kind: string, why: Text): void => {
    setLevel('kv', 'lost');
    const impact = { kind: 'requests-fail', effect: 'stops-writes', subjects: [], since: START };
    const findings = [impact, { kind, effect: 'weakens', subjects: ['kv-1'], since: START, why }];
    projection.clusters.set('kv', { ...(projection.clusters.get('kv') ?? assert.fail()), findings });
    pass(20);
  };
  loseBy('blocker', message('why.locked', { nodes: 'kv-1' }));
  loseBy('connection-limit', message('why.connection-limit', { nodes: 'kv-1', count: 1, named: 'yes' }));
  setLevel('kv', 'healthy');
  pass(5);
  assert.deepEqual(
    projection.incidents.get('1')?.news.map(({ code }) => code),
    ['why.locked'],
  );
});

test('keeps one incident for a cluster from the first symptom until a minute after the last one', () => {
  const { projection, emitted, pass, setLevel, setNode, now } = createProjection({ kv: KV });
  setNode('kv-1', 'down');
  setLevel('kv', 'degraded');
  pass(20);
  setNode('kv-2', 'down');
  setLevel('kv', 'lost');
  pass(20);
  const incident = projection.incidents.get('1');
  assert.deepEqual(incident?.nodes, ['kv-1', 'kv-2']);
  assert.equal(incident.severity, 'critical');
  assert.equal(incident.since, START);
  setNode('kv-1', 'up');
  setNode('kv-2', 'up');
  setLevel('kv', 'healthy');
  const healedAt = now();
  pass(40);
  assert.equal(projection.incidents.get('1')?.endedAt, healedAt);
  setNode('kv-3', 'down');
  setLevel('kv', 'degraded');
  pass(5);
  assert.equal(projection.incidents.get('1')?.endedAt, null, 'what comes back within a minute belongs to it');
  setNode('kv-3', 'up');
  setLevel('kv', 'healthy');
  pass(61);
  assert.equal(projection.incidents.size, 0);
  assert.deepEqual(
    [emitted[0], emitted.at(-1), emitted.filter((line) => !line.startsWith('incident.changed')).length],
    ['incident.opened 1', 'incident.closed 1', 2],
  );
});

test('an incident tells what the probes show until a diagnosis explains the failed nodes', () => {
  const { projection, setNode, setLevel, pass } = createProjection({ kv: KV });
  const diagnose = (nodes: readonly string[]): void => {
    const cluster = projection.clusters.get('kv');
    assert.ok(cluster);
    const news = [message('cause.restart', { nodes: 'kv-1', sinceAt: '2026-01-01T00:00:00.000Z' })];
    projection.clusters.set('kv', { ...cluster, diagnosis: { since: START, nodes, news, next: null } });
  };
  const codes = () => [...projection.incidents.values()].map(({ news }) => news.map(({ code }) => code));
  for (const node of ['kv-2', 'kv-3']) setNode(node, 'down');
  setLevel('kv', 'lost');
  diagnose([]);
  pass(1);
  assert.deepEqual(codes(), [['cause.process-gone.refused']]);
  diagnose(['kv-2', 'kv-3']);
  pass(1);
  assert.deepEqual(codes(), [['cause.restart']]);
});

test('keeps an incident open while the level of its cluster is unknown', () => {
  const { projection, pass, setLevel, setNode } = createProjection({ kv: KV });
  setNode('kv-1', 'down');
  setLevel('kv', 'degraded');
  pass(5);
  setNode('kv-1', 'unknown');
  setLevel('kv', 'unknown');
  pass(120);
  assert.equal(projection.incidents.get('1')?.endedAt, null);
  setNode('kv-1', 'up');
  setLevel('kv', 'degraded');
  pass(2);
  assert.equal(projection.incidents.get('1')?.endedAt, null);
  setLevel('kv', 'healthy');
  pass(61);
  assert.equal(projection.incidents.size, 0);
});

test('opens an incident for a cluster that stays degraded, but not for an election of two seconds', () => {
  const { emitted, pass, setLevel } = createProjection({ kv: KV });
  setLevel('kv', 'degraded');
  pass(2);
  setLevel('kv', 'healthy');
  pass(10);
  assert.deepEqual(emitted, []);
  setLevel('kv', 'degraded');
  pass(6);
  assert.deepEqual(emitted, ['incident.opened 1']);
});

test('merges the incidents of two clusters once a host that they share is down', () => {
  const host = (name: string): Place => ({ host: name });
  const clusters = {
    kv: { mustAgree: true, nodes: { 'kv-1': host('a'), 'kv-2': host('b'), 'kv-3': host('c') } },
    px: { mustAgree: true, nodes: { 'px-1': host('a'), 'px-2': host('b'), 'px-3': host('c') } },
  };
  const { projection, kinds, pass, setLevel, setNode } = createProjection(clusters);
  setNode('kv-1', 'down');
  setLevel('kv', 'degraded');
  pass(90);
  setNode('px-2', 'down');
  setLevel('px', 'degraded');
  pass(90);
  assert.equal(kinds('opened').length, 2, 'two hosts, each with something that runs');
  projection.alerts.set('a', alertOf('a', '2'));
  setNode('px-1', 'down');
  setLevel('px', 'lost');
  pass(1);
  assert.deepEqual(kinds('closed'), ['incident.closed 2']);
  assert.equal(projection.alerts.get('a')?.incident, '1', 'its alerts go with it');
  const incident = projection.incidents.get('1');
  assert.deepEqual([...(incident?.clusters ?? [])].sort(), ['kv', 'px']);
  assert.deepEqual([...(incident?.nodes ?? [])].sort(), ['kv-1', 'px-1', 'px-2']);
});

test('opens one incident for a failed rack, named after it, and another for a node that failed earlier', () => {
  const fleet: Record<string, Place> = {};
  for (let i = 0; i < 1000; i++) fleet[`n${i}`] = { zone: `z${i % 2}`, rack: `r${i % 40}` };
  const { projection, kinds, pass, setLevel, setNode } = createProjection({
    fleet: { mustAgree: false, nodes: fleet },
  });
  setNode('n3', 'down');
  setLevel('fleet', 'degraded');
  pass(600);
  for (let i = 7; i < 1000; i += 40) setNode(`n${i}`, i % 3 === 0 ? 'suspect' : 'down');
  pass(5);
  assert.equal(kinds('opened').length, 2);
  pass(10);
  assert.equal(kinds('opened').length, 2);
  assert.equal(projection.incidents.get('2')?.nodes.length, 25);
  assert.match(
    renderText(projection.incidents.get('2')?.news[0] ?? assert.fail('no news'), 'en'),
    /^Rack \S*r7\S*: 25 nodes/,
  );
  assert.match(
    renderText(projection.incidents.get('1')?.news[0] ?? assert.fail('no news'), 'en'),
    /n3\S* has been down/,
  );
});

test('nodes of a group are reported as down only if they are, and since when all of them have been', () => {
  const { projection, pass, setLevel, setNode } = createProjection({
    edge: { mustAgree: false, nodes: { 'e-1': {}, 'e-2': {}, 'e-3': {} } },
  });
  const said = (): string => {
    const [news] = projection.incidents.get('1')?.news ?? [];
    return news === undefined ? '' : `${news.code} ${news.params.nodes} ${news.params.sinceAt}`;
  };
  const at = (seconds: number): string => new Date(START + seconds * 1000).toISOString();
  setNode('e-1', 'suspect');
  setLevel('edge', 'degraded');
  pass(9);
  assert.equal(said(), '', 'a late heartbeat is no incident');
  pass(1);
  assert.equal(said(), `incident.nodes.silent e-1 ${at(0)}`);
  setNode('e-1', 'down');
  pass(20);
  assert.equal(said(), `cause.process-gone.refused e-1 ${at(10)}`);
  setNode('e-2', 'down');
  pass(1);
  assert.equal(said(), `cause.process-gone.refused e-1, e-2 ${at(30)}`);
});

test('opens one incident of its own while the monitor is offline, and keeps all others open', () => {
  const { projection, emitted, pass, setLevel, setNode, now } = createProjection({ kv: KV });
  setNode('kv-1', 'down');
  setLevel('kv', 'degraded');
  pass(5);
  projection.monitor = { ...projection.monitor, isolatedSince: now() };
  pass(120);
  assert.deepEqual(emitted, ['incident.opened 1', 'incident.opened 2']);
  assert.equal(projection.incidents.get('1')?.endedAt, null);
  projection.monitor = { ...projection.monitor, isolatedSince: null };
  pass(61);
  assert.deepEqual([...projection.incidents.keys()], ['1']);
});

test('keeps the correction and the owner of an incident while it changes', () => {
  const { projection, pass, setLevel, setNode, now } = createProjection({ kv: KV });
  const emit = (event: Pick<NewEvent, 'kind' | 'title' | 'detail' | 'cluster'>): boolean =>
    apply(projection, {
      ...event,
      key: event.kind,
      at: now(),
      severity: 'info',
      node: null,
      monitor: 'm',
      actor: null,
    });
  setNode('kv-1', 'down');
  setLevel('kv', 'degraded');
  pass(5);
  emit({
    kind: 'incident.owned',
    title: message('incident.owned', { id: '1', owner: 'ada' }),
    detail: { incident: '1', owner: 'ada' },
    cluster: null,
  });
  emit({
    kind: 'diagnosis.ended',
    title: message('corrected.frozen', { nodes: 'kv-1', count: 1 }),
    detail: { diagnosis: null },
    cluster: 'kv',
  });
  setNode('kv-1', 'up');
  setLevel('kv', 'healthy');
  pass(5);
  const { owner, correction, endedAt } = projection.incidents.get('1') ?? {};
  assert.deepEqual([owner, correction?.code], ['ada', 'corrected.frozen']);
  assert.notEqual(endedAt, null);
});

test('assigns alerts and events of an affected node or cluster to its incident', () => {
  const mustAgree = (cluster: string): boolean => cluster === 'kv';
  const incident = { clusters: ['kv', 'fleet'], nodes: ['n1'] };
  assert.ok(isPartOf(incident, { cluster: 'kv', node: null }, mustAgree));
  assert.ok(isPartOf(incident, { cluster: null, node: 'n1' }, mustAgree));
  assert.ok(!isPartOf(incident, { cluster: 'fleet', node: 'n2' }, mustAgree));
  assert.ok(!isPartOf(incident, { cluster: null, node: null }, mustAgree));
});

test('an incident about refused writes has the system’s own reason, and advice for it', () => {
  const { projection, pass } = createProjection({ kv: { mustAgree: true, nodes: { a: {} } } });
  const sentence = message('verdict.refuses', {
    named: 'no',
    names: '',
    name: 'kv',
    writes: 'all',
    reason: 'quota',
  });
  projection.clusters.set('kv', {
    ...(projection.clusters.get('kv') ?? assert.fail()),
    level: 'lost',
    sentence,
    why: null,
  });
  pass(1);
  const [incident] = projection.incidents.values();
  assert.deepEqual(
    [incident?.news, incident?.next],
    [[sentence], message('next.refusal', { reason: 'quota' })],
  );
});

test('a node that is removed while it is down hasn’t recovered, unlike one that is removed afterwards', () => {
  for (const hasRecovered of [false, true]) {
    const { projection, pass, setLevel, setNode } = createProjection({
      web: { mustAgree: false, nodes: { a: {}, b: {} } },
    });
    setNode('a', 'down');
    setLevel('web', 'degraded');
    pass(1);
    if (hasRecovered) setNode('a', 'up');
    pass(1);
    projection.nodes.delete('a');
    pass(1);
    assert.equal(projection.incidents.get('1')?.isUnmonitored ?? false, !hasRecovered);
  }
});

test('a rack that fails together with another node is named and dated as in the verdict', () => {
  const nodes = { a: { rack: 'r1' }, b: { rack: 'r1' }, c: { rack: 'r1' }, d: { rack: 'r2' } };
  const { projection, pass, setLevel, setNode } = createProjection({ fleet: { mustAgree: false, nodes } });
  for (const node of Object.keys(nodes)) setNode(node, 'down');
  setLevel('fleet', 'degraded');
  pass(1);
  const sentence = message('verdict.place-gone', {
    place: 'rack r1',
    down: 3,
    sinceAt: new Date(START - 30_000).toISOString(),
  });
  projection.clusters.set('fleet', { ...(projection.clusters.get('fleet') ?? assert.fail()), sentence });
  pass(1);
  const [rack, other] = projection.incidents.get('1')?.news ?? [];
  assert.deepEqual([rack, other?.params.nodes], [sentence, 'd']);
});

const lines = ({ title, impact, cause, next }: Summary = assert.fail()): string[] =>
  [[title], impact, cause, next === null ? [] : [next]].map((texts) =>
    texts
      .map((text) =>
        renderText(text, 'en')
          .replace(/\d\d:\d\d:\d\d/, 'T')
          .replaceAll('\u00a0', ' '),
      )
      .join(' '),
  );
const summaries = ({ incidents }: LiveProjection) =>
  [...incidents.values()].map(({ summary }) => lines(summary));
const inZones = (name: string) => ({
  mustAgree: true,
  nodes: Object.fromEntries(
    ['a', 'b', 'c'].map((zone) => [`${name}-${zone}`, { zone, host: `${name}${zone}` }]),
  ),
});

test('a zone is one incident that names it, and an unrelated fault stays apart', () => {
  const names = ['p', 'q', 'r', 's', 't'];
  const web = {
    mustAgree: false,
    nodes: { 'web-a': { zone: 'a' }, 'web-b': { zone: 'b' }, 'web-c': { zone: 'c' } },
  };
  const { projection, setNode, setLevel, pass } = createProjection({
    ...Object.fromEntries(names.map((name) => [name, inZones(name)])),
    web,
  });
  for (const name of [...names, 'web']) {
    setNode(`${name}-b`, 'down');
    setLevel(name, name === 'web' ? 'degraded' : 'at-risk');
  }
  setNode('web-c', 'down');
  pass(1);
  assert.deepEqual(summaries(projection), [
    [
      'Zone b is down.',
      '5 clusters are at risk: p, q, r, +2. 1 node in web is down. All of them are working.',
      'Zone b: all 6 nodes have refused connections since T.',
      'Next: start the services in b again, and look in their logs for the reason. Stop nothing else meanwhile.',
    ],
    [
      '1 node in web is down.',
      '1 of 3 nodes is up.',
      'web-c has been down since T (connection refused).',
      'Next: restart web-c, and look in the log for the reason.',
    ],
  ]);
});

test('a partition stays a cause when a zone fails too', () => {
  const { projection, setNode, setLevel, pass } = createProjection({ p: inZones('p'), q: inZones('q') });
  for (const name of ['p', 'q']) setNode(`${name}-b`, 'down');
  setLevel('p', 'lost');
  setLevel('q', 'at-risk');
  projection.clusters.set('p', {
    ...(projection.clusters.get('p') ?? assert.fail()),
    brokenLinks: [{ from: 'p-a', to: 'p-c', by: 'member' }],
    findings: [
      { kind: 'quorum-lost', effect: 'stops-writes', subjects: [], since: START },
      { kind: 'links', effect: 'weakens', subjects: [], since: START },
    ],
  });
  pass(1);
  assert.equal(
    summaries(projection)[0]?.[2],
    'Zone b: both nodes have refused connections since T. Messages between members are lost: p-a → p-c.',
  );
});

test('an open incident describes the present, and an ended one its whole', () => {
  const { projection, setNode, setLevel, pass } = createProjection({ kv: KV });
  const params = { nodes: 'kv-2, kv-3', count: 2, sinceAt: '2026-01-01T00:00:00.000Z' };
  const diagnosis = {
    since: START,
    nodes: ['kv-2', 'kv-3'],
    news: [message('cause.process-gone', params)],
    next: message('next.restart', params),
    restarts: ['kv-2', 'kv-3'],
  };
  const stage = (level: Level, down: string[], seconds: number): void => {
    for (const node of ['kv-1', 'kv-2', 'kv-3']) setNode(node, down.includes(node) ? 'down' : 'up');
    setLevel('kv', level);
    projection.clusters.set('kv', {
      ...(projection.clusters.get('kv') ?? assert.fail()),
      why: message('why.down', { nodes: down.join() }),
      diagnosis,
    });
    pass(seconds);
  };
  stage('lost', ['kv-2', 'kv-3'], 127);
  stage('at-risk', ['kv-1'], 10);
  assert.deepEqual(summaries(projection)[0]?.slice(2), [
    'kv-1 has been down since T (connection refused).',
    'Next: restart kv-1, and look in the log for the reason.',
  ]);
  stage('healthy', [], 1);
  const whole = pastSummary(
    projection.incidents.get('1') ?? assert.fail(),
    (id) => projection.clusters.get(id),
    () => undefined,
  );
  assert.deepEqual(lines(whole), [
    'kv couldn’t accept writes for 2 min 7 s.',
    '',
    'kv-2, kv-3 went down at T.',
    '',
  ]);
});

const wholeOf = (projection: LiveProjection, id = '1') =>
  lines(
    pastSummary(
      projection.incidents.get(id) ?? assert.fail(),
      (cluster) => projection.clusters.get(cluster),
      () => undefined,
    ),
  );
const amend = ({ clusters }: LiveProjection, id: string, more: Partial<ClusterStatus>) =>
  clusters.set(id, { ...(clusters.get(id) ?? assert.fail()), ...more });
const found = (kind: string, effect: string) => ({
  findings: [{ kind, effect, subjects: [], since: START }],
});

test('a crash stays the cause if the member starts slowly, but gives way to what explains it', () => {
  const params = { nodes: 'kv-1', count: 1, sinceAt: '2026-01-01T00:00:00.000Z' };
  const causeAfter = (status: Partial<NodeStatus>, diagnosed: Text) => {
    const { projection, setNode, setLevel, pass } = createProjection({ kv: KV });
    const diagnose = (text: Text): void => {
      amend(projection, 'kv', { diagnosis: { since: START, nodes: ['kv-1'], news: [text], next: null } });
      pass(5);
    };
    setNode('kv-1', 'down');
    setLevel('kv', 'degraded');
    diagnose(message('cause.process-gone.refused', params));
    projection.nodes.set('kv-1', { ...(projection.nodes.get('kv-1') ?? assert.fail()), ...status });
    diagnose(diagnosed);
    setNode('kv-1', 'up');
    setLevel('kv', 'healthy');
    pass(1);
    return wholeOf(projection)[2];
  };
  const crash = 'kv-1 went down (connection refused) at T.';
  // Until a connection is accepted, a timeout may also mean that its host is gone.
  assert.equal(causeAfter({}, message('cause.silent', params)), crash);
  const failure = { kind: 'restarted', error: 'no answer since its port opened again' } as const;
  assert.equal(causeAfter({ failure }, message('cause.errors', params)), crash);
  assert.equal(causeAfter({ state: 'suspect' }, message('cause.frozen', params)), crash);

  assert.equal(causeAfter({}, message('cause.process-gone.memory', params)), 'kv-1 ran out of memory at T.');
  assert.equal(causeAfter({}, message('cause.host-gone', params)), 'kv-1 became unreachable at T.');
  assert.equal(causeAfter({}, message('cause.unstable', params)), 'kv-1 began to fail again and again at T.');
});

test('a cause keeps its time if the member that fails of it crashes later', () => {
  const { projection, setNode, setLevel, pass } = createProjection({ kv: KV });
  const why = message('why.disk-full', { nodes: 'kv-1', count: 1, named: 'yes' });
  setNode('kv-1', 'down');
  const crashed = projection.nodes.get('kv-1') ?? assert.fail();
  projection.nodes.set('kv-1', { ...crashed, failure: { kind: 'answer', error: 'no space left on device' } });
  setLevel('kv', 'degraded');
  amend(projection, 'kv', {
    findings: [{ kind: 'disk-full', effect: 'weakens', subjects: ['kv-1'], since: START, why }],
  });
  pass(300);
  projection.nodes.set('kv-1', crashed);
  pass(5);
  const { worst } = projection.incidents.get('1') ?? assert.fail();
  assert.deepEqual([worst?.news[0]?.code, worst?.since], ['why.disk-full', START]);
});

test('lost data stays in the title, whatever comes after it', () => {
  const { projection, setNode, setLevel, pass } = createProjection({ kv: KV });
  setLevel('kv', 'at-risk');
  amend(projection, 'kv', {
    ...found('data-lost', 'harms-data'),
    sentence: message('verdict.data-lost', { name: 'kv' }),
    why: message('why.data-lost', { nodes: 'kv-1' }),
  });
  pass(1);
  assert.deepEqual(
    [summaries(projection)[0]?.[0], projection.incidents.get('1')?.severity],
    ['kv has lost data.', 'critical'],
  );
  setNode('kv-2', 'down');
  setLevel('kv', 'lost');
  pass(20);
  assert.match(summaries(projection)[0]?.[1] ?? '', /kv lost data\./);
  setLevel('kv', 'at-risk');
  pass(1);
  assert.equal(summaries(projection)[0]?.[0], 'kv lost data.');
  setNode('kv-2', 'up');
  setLevel('kv', 'healthy');
  pass(1);
  assert.deepEqual(wholeOf(projection).slice(0, 3), [
    'kv lost data.',
    'kv couldn’t accept writes for 20 s.',
    'The master kv-1 restarted with less data than it had, and replicas copy their master.',
  ]);
});

test('failed writes stay in the title of a place, while they fail and afterwards', () => {
  const { projection, setNode, setLevel, pass } = createProjection({
    db: inZones('db'),
    store: inZones('store'),
  });
  const titles: unknown[] = [];
  for (const name of ['db', 'store']) setNode(`${name}-b`, 'down');
  setLevel('store', 'at-risk');
  for (const level of ['lost', 'at-risk'] as const) {
    setLevel('db', level);
    pass(18);
    titles.push(summaries(projection)[0]?.[0]);
    if (level === 'lost') assert.doesNotMatch(summaries(projection).join(), /All of them/);
  }
  for (const name of ['db', 'store']) {
    setNode(`${name}-b`, 'up');
    setLevel(name, 'healthy');
  }
  pass(1);
  assert.deepEqual(
    [...titles, wholeOf(projection)[0]],
    [
      'Zone b is down, and writes to db fail.',
      'Zone b is down, and writes to db failed for 18 s.',
      'Zone b was down, and writes to db failed for 18 s.',
    ],
  );
});

test('an incident doesn’t deny an outage while the write check couldn’t connect', () => {
  const { projection, setLevel, pass } = createProjection({ kv: KV });
  setLevel('kv', 'unknown');
  amend(projection, 'kv', found('write-unreachable', 'hides'));
  pass(18);
  setLevel('kv', 'healthy');
  pass(1);
  assert.equal(wholeOf(projection)[1], 'For part of that time, it was unknown whether kv worked.');
});

test('each cause has its own impact, and is kept with its beginning', () => {
  const names = ['p', 'q', 'r', 's'];
  const onHost = (name: string) => ({
    mustAgree: true,
    nodes: { ...inZones(name).nodes, [`${name}-c`]: { zone: 'c', host: name < 'r' ? 'h1' : name } },
  });
  const { projection, setNode, setLevel, pass, now } = createProjection(
    Object.fromEntries(names.map((name) => [name, onHost(name)])),
  );
  for (const name of names) {
    const node = projection.nodes.get(`${name}-b`) ?? assert.fail();
    const conditions = [{ kind: 'restarts', count: 3, windowMs: 600_000 }] as const;
    projection.nodes.set(node.id, { ...node, flags: ['unstable'], conditions });
    setLevel(name, 'degraded');
  }
  pass(30);
  const failedAt = now();
  for (const name of ['p', 'q']) {
    setNode(`${name}-c`, 'down');
    setLevel(name, 'at-risk');
  }
  pass(1);
  assert.deepEqual(summaries(projection)[0]?.slice(0, 3), [
    'Host h1: all services are down.',
    '2 clusters are at risk: p, q. Zone b leaves 2 clusters degraded: r, s. All of them are working.',
    'Host h1: both nodes have refused connections since T. Zone b: all 4 nodes are unstable.',
  ]);
  assert.deepEqual(
    projection.incidents.get('1')?.causes?.map(({ since, text }) => [text.params.place, since]),
    [
      ['zone b', START],
      ['host h1', failedAt],
    ],
  );
});

test('a host whose checks get errors is not said to be down, then or afterwards', () => {
  const onHost = (node: string) => ({ mustAgree: false, nodes: { [node]: { host: 'h1' } } });
  const { projection, setNode, setLevel, pass } = createProjection({ p: onHost('p-1'), q: onHost('q-1') });
  for (const name of ['p', 'q']) {
    setNode(`${name}-1`, 'down');
    const node = projection.nodes.get(`${name}-1`) ?? assert.fail();
    projection.nodes.set(node.id, { ...node, failure: { kind: 'answer', error: 'answered 500' } });
    setLevel(name, 'lost');
  }
  pass(10);
  assert.match(summaries(projection)[0]?.[0] ?? '', /^Host h1: all services are down/);
  for (const name of ['p', 'q']) {
    setNode(`${name}-1`, 'up');
    setLevel(name, 'healthy');
  }
  pass(1);
  assert.match(wholeOf(projection)[0] ?? '', /^Host h1: all services were down/);
});

test('merging keeps the outage and the severity of the younger incident', () => {
  const { projection, setNode, setLevel, pass } = createProjection({ p: inZones('p'), q: inZones('q') });
  setNode('p-a', 'down');
  setLevel('p', 'at-risk');
  pass(1);
  setNode('q-c', 'down');
  setLevel('q', 'lost');
  pass(9);
  setLevel('q', 'at-risk');
  pass(1);
  assert.equal(projection.incidents.size, 2);
  setNode('q-a', 'down');
  pass(1);
  const [only, other] = projection.incidents.values();
  assert.deepEqual([only?.severity, other], ['critical', undefined]);
  assert.match(summaries(projection)[0]?.[0] ?? '', /writes to q failed for 9 s/);
});
