import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startReplay } from '#lib/detection/service/testdata/replay.ts';
import type { Replay, Reply } from '#lib/detection/service/testdata/replay.ts';
import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import { evidenceIn } from '#lib/incidents/evidence.ts';
import type { NewEvent } from '#lib/model/event.ts';

interface Story {
  /** By member: when it logs what. */
  logs?: Record<string, [at: number, line: string][]> | undefined;
  /** From when until when n3 is dead. */
  dead?: [from: number, to: number][];
  /** From 0 on, n3 responds, but knows no leader. */
  isCutOff?: boolean;
  /** n1 never accepts Quorate's login. */
  isLockedOut?: boolean;
  answer?: Replay['answer'];
  keys?: object;
  endMs?: number;
}

const ok = (body: string | object): Reply => ({
  afterMs: 1,
  outcome: 'ok',
  status: 200,
  body: typeof body === 'string' ? body : JSON.stringify(body),
});

/** An etcd that n1 leads. */
const play = ({
  logs = {},
  dead = [],
  isCutOff = false,
  isLockedOut,
  answer,
  keys,
  endMs = 12_000,
}: Story) => {
  const members = [1, 2, 3].map((id) => ({ node: `n${id}`, address: `10.77.0.${id}:2379` }));
  const events: NewEvent[] = [];
  const asked: { name: string | null; at: number }[] = [];
  const { watch, tMs, step, stop } = startReplay(
    {
      config: JSON.stringify({ clusters: [{ name: 'kv', system: 'etcd', members, ...keys }] }),
      killed: dead.map(([at]) => ({ host: '10.77.0.3', at })),
      serve: () => ({ outcome: 'ok', did: 'read' }),
      respond: (target, at) => {
        const { hostname, pathname } = new URL(target.kind === 'http' ? target.url : '');
        const id = hostname.at(-1);
        if (id === '3' && dead.some(([from, to]) => at >= from && at < to))
          return { afterMs: 1, outcome: 'refused', status: null, body: null };
        if (isLockedOut === true && id === '1') return { ...ok(''), outcome: 'http-status', status: 401 };
        if (pathname === '/metrics') return ok('up 1\n');
        if (pathname === '/health') return ok({ health: 'true' });
        if (!pathname.endsWith('/status')) return { ...ok(''), outcome: 'http-status', status: 404 };
        const leader = isCutOff && id === '3' && at >= 0 ? '0' : '1';
        const header = { member_id: id, cluster_id: '9' };
        return ok({ header, leader, raftTerm: '2', raftIndex: '5', raftAppliedIndex: '5' });
      },
      answer: (spec, target, at) => {
        if (spec.key.includes('/n1/')) asked.push({ name: spec.reads, at });
        return answer === undefined
          ? ok(spec.reads === 'members' ? { leader: '1' } : 'up 1\n')
          : answer(spec, target, at);
      },
      logOf: (address, now) =>
        (logs[`n${address.at(8)}`] ?? []).flatMap(([at, line]) => (at <= now ? { at, line } : [])),
    },
    (added) => events.push(...added),
    { fromMs: -15_000 },
  );
  const levels = new Set<string>();
  try {
    while (tMs() < endMs) {
      step();
      if (tMs() > -5000) levels.add(watch.state.projection().clusters.get('kv')?.level ?? '');
    }
  } finally {
    stop();
  }
  const { clusters, nodes } = watch.state.projection();
  const { cause, next } = clusterSummary(clusters.get('kv') ?? assert.fail(), (id) => nodes.get(id));
  return {
    said: [...cause, next].map((text) => text?.code),
    evidence: evidenceIn(events, () => true),
    events,
    asked,
    levels,
  };
};

const FULL = 'ERROR write /data/wal/0.tmp: no space left on device';
const FOREVER: Story['dead'] = [[0, Infinity]];
const UNEXPLAINED = ['cause.process-gone.refused', 'next.restart.host'];

test('the last new error of a member that has ended is its cause, and is quoted without its secrets', () => {
  const { said, evidence } = play({ dead: FOREVER, logs: { n3: [[-500, `${FULL} token=hunter2`]] } });
  assert.deepEqual(said, ['why.disk-full', 'cause.process-gone.refused', 'next.free-disk']);
  assert.deepEqual(
    evidence.quotes.map(({ node, line }) => [node, line]),
    [['n3', `${FULL} token=***`]],
  );
  assert.deepEqual(evidence.unlogged, ['n1', 'n2']);
});

test('a line is no cause if it is old, of another member, or can’t end a process', () => {
  for (const [why, logs] of Object.entries<Story['logs']>({
    'it came half a minute before': { n3: [[-30_000, FULL]] },
    'it keeps coming': {
      n3: [
        [-600_000, FULL],
        [-500, FULL],
      ],
    },
    'it has come in other words': {
      n3: [
        [-600_000, 'backup: ENOSPC'],
        [-500, FULL],
      ],
    },
    'its member works': { n2: [[-500, FULL]] },
    'a slow disk ends nothing': { n3: [[-500, 'WARN slow fdatasync']] },
    'nobody can connect to a member that is away': {
      n1: [[2000, 'WARN dial tcp 10.77.0.3:2380: i/o timeout']],
    },
  }))
    assert.deepEqual(play({ dead: FOREVER, logs }).said, UNEXPLAINED, why);
});

test('an old line is quoted only if it names a fault and goes on, and is marked', () => {
  const old: [number, string][] = [
    [-600_000, FULL],
    [-600_000, 'WARN deprecated flag'],
    [-600_000, 'panic: once'],
  ];
  const { evidence } = play({
    dead: FOREVER,
    logs: { n3: [...old, [-500, FULL], [-500, 'WARN deprecated flag']] },
  });
  assert.deepEqual(
    evidence.quotes.map(({ line, isOld }) => [line, isOld]),
    [[FULL, true]],
  );
});

test('the warnings of a start give way to an error that comes with the trouble', () => {
  const quoted = (...n3: [number, string][]) =>
    play({ dead: FOREVER, logs: { n3 } }).evidence.quotes.map(({ line }) => line);
  assert.deepEqual(quoted([-60_000, 'WARN runs as root']), ['WARN runs as root']);
  assert.deepEqual(quoted([-60_000, 'WARN runs as root'], [-500, 'ERROR bad id']), ['ERROR bad id']);
});

test('the error of an earlier outage is new in the next one', () => {
  const logs: Story['logs'] = {
    n3: [
      [-500, FULL],
      [59_500, FULL],
    ],
  };
  const { said } = play({
    dead: [
      [0, 10_000],
      [60_000, Infinity],
    ],
    logs,
    endMs: 70_000,
  });
  assert.equal(said[0], 'why.disk-full');
});

test('a member that can’t connect to another one that is up has a broken link', () => {
  const logs: Story['logs'] = { n3: [[2000, 'WARN dial tcp 10.77.0.1:2380: i/o timeout']] };
  const { said } = play({ isCutOff: true, logs, endMs: 20_000 });
  assert.deepEqual([said[0], said.at(-1)], ['why.peer-unreachable', 'next.links']);
});

test('an error that comes long after the trouble of a member that runs is no cause', () => {
  const causeAt = (at: number) =>
    play({ isCutOff: true, logs: { n3: [[at, 'cron: open /etc/x: permission denied']] }, endMs: at + 35_000 })
      .said[0];
  assert.equal(causeAt(1000), 'why.files-denied');
  assert.notEqual(causeAt(120_000), 'why.files-denied');
});

test('a healthy cluster stays so whatever it logs, and only its settings are read', () => {
  const { levels, asked, events } = play({
    logs: {
      n1: [
        [0, FULL],
        [1, 'panic: oops'],
      ],
    },
    endMs: 60_000,
  });
  assert.deepEqual([...levels], ['healthy']);
  assert.deepEqual(
    asked.map(({ name }) => name),
    ['settings'],
  );
  assert.ok(events.every(({ kind }) => kind !== 'evidence.found'));
});

test('a member in a trouble that keeps coming back is asked at most twice a minute', () => {
  const dead = Array.from({ length: 8 }, (_, i): [number, number] => [i * 15_000, i * 15_000 + 4000]);
  const times = play({ dead, endMs: 120_000 }).asked.flatMap(({ name, at }) =>
    name === 'members' ? at : [],
  );
  assert.ok(times.length >= 2);
  for (const [i, at] of times.slice(1).entries()) assert.ok(at - (times[i] ?? 0) >= 30_000, times.join());
});

test('a member that leaves a question unanswered gets no other, and one that denies it isn’t asked again', () => {
  const hanging = play({
    dead: FOREVER,
    endMs: 40_000,
    answer: (_spec, _target, at) => (at < 0 ? ok('') : null),
  });
  assert.deepEqual(
    hanging.evidence.looks[0]?.answers.map(({ outcome }) => outcome),
    ['failed', 'failed'],
  );
  assert.equal(hanging.asked.filter(({ at }) => at >= 0 && at < 30_000).length, 1);

  const denied = { ...ok(''), outcome: 'http-status', status: 403, body: null } as const;
  const { evidence, asked, said } = play({ dead: FOREVER, endMs: 100_000, answer: () => denied });
  assert.ok(evidence.looks.length > 1);
  assert.ok(evidence.looks.every(({ answers }) => answers.every(({ outcome }) => outcome === 'denied')));
  assert.deepEqual(
    asked.map(({ name }) => name),
    ['settings', 'members', 'health'],
  );
  assert.deepEqual(said, UNEXPLAINED);
});

test('a setting that has changed by chance is shown, but is no cause', () => {
  const answer: Story['answer'] = ({ key }, _target, at) =>
    ok(`etcd_server_quota_backend_bytes ${at > 0 && key.includes('/n1/') ? 8 : 2}\n`);
  const { said, evidence } = play({ dead: FOREVER, answer });
  assert.deepEqual(said, UNEXPLAINED);
  assert.deepEqual(
    evidence.changes.map(({ nodes, name, from, to, isNamed }) => [nodes, name, from, to, isNamed]),
    [[['n1'], 'quota-backend-bytes', '2', '8', false]],
  );
  assert.deepEqual(
    evidence.differences.map(({ name }) => name),
    ['quota-backend-bytes'],
  );
});

test('a member that refuses the login is asked nothing', () => {
  const story = { dead: FOREVER, keys: { bearer_token: 'old' } };
  assert.notDeepEqual(play(story).asked, []);
  assert.deepEqual(play({ ...story, isLockedOut: true }).asked, []);
});

test('without inspections, members are asked nothing, but their logs still count', () => {
  const { asked, said } = play({ dead: FOREVER, logs: { n3: [[-500, FULL]] }, keys: { inspections: false } });
  assert.deepEqual([asked, said[0]], [[], 'why.disk-full']);
});
