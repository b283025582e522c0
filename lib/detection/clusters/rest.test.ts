import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { loadConfig } from '#lib/settings/load.ts';

import type { Input } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';

const MEMBERS = ['n1', 'n2', 'n3'];

/** A group `kv` that has been calm for a while. */
const start = () => {
  const members = MEMBERS.map((node, i) => ({ node, address: `127.0.0.1:${i + 1}` }));
  const loaded = loadConfig(JSON.stringify({ clusters: [{ name: 'kv', system: 'raft', members }] }), 'q.yml');
  assert.ok(loaded.ok);
  const monitor = createMonitor({ name: 'm', boot: 'b' });
  const world = { term: 2, silent: '', unread: [] as string[] };
  let now = 0;
  /** The values of the commit index's series. */
  const written: number[] = [];
  const step = (input: Input): void => {
    const { failures, series } = monitor.step(input, { wall: now, mono: now });
    assert.deepEqual(failures, []);
    for (const { labels, value } of series.flatMap(({ values }) => values))
      if (labels.__name__ === 'quorate_cluster_commit_index') written.push(value);
  };
  const answerTo = ({ node }: ProbeSpec): ProbeAnswer => {
    const times = { sentAt: now, at: now, monoAt: now };
    if (node === world.silent)
      return { ...times, outcome: 'timeout', rttMs: null, error: 'none', body: null, status: null };
    const [[leader], { term }] = [MEMBERS, world];
    const peers = MEMBERS.flatMap((id) => (id === node ? [] : { id, up: true, lastHeardMs: 5 }));
    const status = { state: node === leader ? 'leader' : 'follower', leader, term, commitIndex: now, peers };
    return {
      ...times,
      outcome: 'ok',
      rttMs: 1,
      error: null,
      body: Buffer.from(JSON.stringify(status)),
      status: 200,
    };
  };
  const run = (ms: Ms, each?: () => void): void => {
    for (const end = now + ms; now < end; now += TICK_MS) {
      if (now % 1000 === 0)
        for (const spec of monitor.state.probes().values())
          if (
            spec.endpoint === 'liveness' ||
            (spec.reads === 'status' && spec.node !== world.silent && !world.unread.includes(spec.node))
          )
            step({ kind: 'answer', key: spec.key, answer: answerTo(spec) });
      step({ kind: 'tick', loopCounters: { main: now, data: now } });
      each?.();
    }
  };
  step({ kind: 'restored', past: null });
  step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  run(25_000);
  const group = monitor.state.groups.get('kv') ?? assert.fail();
  const stall = (ms: Ms): void => void (now += ms);
  const heartbeatAfter = (rttMs: Ms): void => {
    const spec = monitor.state.probes().get('kv/n1/heartbeat') ?? assert.fail();
    step({ kind: 'answer', key: spec.key, answer: { ...answerTo(spec), rttMs } });
  };
  return { world, run, stall, heartbeatAfter, step, written, group, state: monitor.state, now: () => now };
};

test('a calm cluster is evaluated once a minute, and news in the next tick', () => {
  const { world, run, group, state, now } = start();
  const evaluations = new Set([group.outlook()?.at]);
  run(120_000, () => {
    evaluations.add(group.outlook()?.at);
    assert.equal(group.status()?.level, 'healthy');
    assert.ok(state.isEvaluated(group, now()));
  });
  assert.equal(evaluations.size, 3);
  world.term = 3;
  run(TICK_MS);
  assert.match(JSON.stringify(group.status()?.leader?.term), /3/);
});

test('pages and series get the latest numbers of a cluster that isn’t evaluated', () => {
  const { run, step, group, written, now } = start();
  const outlook = group.outlook();
  written.length = 0;
  run(30_000);
  assert.deepEqual(written, [30_000, 45_000]);
  step({ kind: 'snapshot-wanted' });
  assert.equal(group.numbers().commit?.index, String(now() - 1000));
  assert.equal(group.outlook(), outlook);
});

test('a cluster whose statuses stop arriving doesn’t rest on the last ones', () => {
  const { world, run, group } = start();
  world.unread = MEMBERS;
  run(4000);
  assert.deepEqual(
    group.status()?.members.map(({ role }) => role),
    ['unknown', 'unknown', 'unknown'],
  );
});

test('a reading that expires is news, even if the cluster stays healthy', () => {
  const { world, run, group, state, now } = start();
  world.unread = ['n3'];
  run(1500);
  run(2000, () => assert.ok(group.status()?.level === 'healthy' && !state.isResting(group, now())));
});

test('a round of requests that our short stalls have skipped doesn’t make a cluster look unread', () => {
  const { run, stall, group, state, now } = start();
  for (const ms of [900, 50, 950]) {
    run(TICK_MS);
    stall(ms);
  }
  run(2000, () => assert.equal(group.status()?.level, 'healthy'));
  assert.ok(state.isResting(group, now()));
});

test('a slow heartbeat ends the rest, unless our own stall has slowed it', () => {
  const restsAfter = (stalledMs: Ms): boolean => {
    const { run, stall, heartbeatAfter, group, state, now } = start();
    run(600);
    stall(stalledMs);
    heartbeatAfter(600);
    return state.isResting(group, now());
  };
  assert.deepEqual([restsAfter(0), restsAfter(600)], [false, true]);
});

test('our stalls don’t hide for long that statuses have stopped arriving', () => {
  const { world, run, stall, group } = start();
  world.unread = MEMBERS;
  for (let round = 0; round < 8; round += 1) {
    stall(400);
    run(100);
  }
  assert.equal(group.status()?.level, 'degraded');
});

test('an open page doesn’t make a cluster whose news is waiting look evaluated', () => {
  const { step, state } = start();
  step({ kind: 'maintained', nodes: ['n1'] });
  const version = state.versions.of('c:kv');
  step({ kind: 'snapshot-wanted' });
  assert.equal(state.versions.of('c:kv'), version);
});

test('somebody who asks gets verdicts that rest on the next readings', () => {
  const { run, step, group, now } = start();
  const askedAt = now();
  step({ kind: 'asked', clusters: ['kv'] });
  run(1050);
  assert.equal(group.outlook()?.statedBy.get('n1')?.observedAt, askedAt + 1000);
});

test('a member that only we can’t reach stays suspect while its peers hear it', () => {
  const { world, run, state } = start();
  world.silent = 'n3';
  run(8000);
  run(40_000, () => {
    const { decision } = state.nodes.get('n3') ?? assert.fail();
    assert.deepEqual([decision.state, decision.flags], ['suspect', ['withheld']]);
  });
});
