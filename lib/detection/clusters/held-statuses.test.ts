import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Group } from '#lib/consensus/group.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { loadConfig } from '#lib/settings/load.ts';

import type { Input } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';

const MEMBERS = ['n1', 'n2', 'n3'];

/** A group `kv` among 500 others, all of which have been calm for a while. */
const start = () => {
  const members = MEMBERS.map((node, i) => ({ node, address: `127.0.0.1:${i + 1}` }));
  const others = Array.from({ length: 500 }, (_, i) => ({
    name: `other${i}`,
    system: 'raft',
    members: [{ node: `o${i}`, address: `127.0.0.2:${i + 1}` }],
  }));
  const loaded = loadConfig(
    JSON.stringify({ clusters: [{ name: 'kv', system: 'raft', members }, ...others] }),
    'q.yml',
  );
  assert.ok(loaded.ok);
  const monitor = createMonitor({ name: 'm', boot: 'b' });
  const world = { term: 2, othersTerm: 1, silent: '' };
  let now = 0;
  const step = (input: Input): void =>
    assert.deepEqual(monitor.step(input, { wall: now, mono: now }).failures, []);
  const answerTo = ({ node, job }: ProbeSpec): ProbeAnswer => {
    const times = { sentAt: now, at: now, monoAt: now };
    if (node === world.silent)
      return { ...times, outcome: 'timeout', rttMs: null, error: 'none', body: null, status: null };
    const [leader, ...rest] = job === 'kv' ? MEMBERS : [node];
    const peers = [leader, ...rest].flatMap((id) => (id === node ? [] : { id, up: true, lastHeardMs: 5 }));
    const term = job === 'kv' ? world.term : world.othersTerm;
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
          if (spec.endpoint === 'liveness' || (spec.reads === 'status' && spec.node !== world.silent))
            step({ kind: 'answer', key: spec.key, answer: answerTo(spec) });
      step({ kind: 'tick', loopCounters: { main: now, data: now } });
      each?.();
    }
  };
  step({ kind: 'restored', past: null });
  step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  run(25_000);
  const group = monitor.state.groups.get('kv') ?? assert.fail();
  return { world, run, group, state: monitor.state, now: () => now };
};

test('in a large fleet, a routine status waits for the next evaluation, and news does not', () => {
  const { world, run, group, state, now } = start();
  const indexes = new Set();
  run(10_000, () => {
    indexes.add(group.known('n1').commitIndex);
    assert.equal(group.status()?.level, 'healthy');
    assert.ok(state.isEvaluated(group, now()));
  });
  assert.ok(indexes.size >= 2 && indexes.size <= 4, `${indexes.size} of 10 were read`);
  world.term = 3;
  run(TICK_MS);
  assert.match(JSON.stringify(group.status()?.leader?.term), /3/);
});

test('there too, a member that only we can’t reach stays suspect while its peers hear it', () => {
  const { world, run, state } = start();
  world.silent = 'n3';
  run(8000);
  run(40_000, () => {
    const { decision } = state.nodes.get('n3') ?? assert.fail();
    assert.deepEqual([decision.state, decision.flags], ['suspect', ['withheld']]);
  });
});

test('when all clusters have news at once, each is evaluated with its latest status', () => {
  const { world, run, state } = start();
  world.othersTerm = 7;
  run(1000);
  const termOf = (group: Group) => group.status()?.leader?.term?.text;
  const waiting = [...state.groups.values()].filter((group) => termOf(group) === '1');
  assert.ok(waiting.length > 100);
  world.othersTerm = 8;
  run(3000, () => assert.ok(waiting.every((group) => termOf(group) !== '7')));
  assert.ok(waiting.every((group) => termOf(group) === '8'));
});
