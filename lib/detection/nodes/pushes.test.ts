import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Input, Past } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import type { NodePlan } from '../plan.ts';
import { createPushes, MAX_PLACES } from './pushes.ts';
import type { ArrivedHeartbeat } from './pushes.ts';

const heartbeat = (node: string, seq: number | null = null): ArrivedHeartbeat => ({
  node,
  incarnation: 'one',
  seq,
  intervalMs: null,
  labels: {},
  arrivedAt: 0,
});

const CONFIG = `
clusters:
  - { name: kv, system: raft, members: [{ node: kv-1, address: '10.0.0.1:1' }] }
heartbeats:
  - { name: fleet, push: { interval: 1s } }
  - { name: batch, push: { interval: 1s } }
  - { name: fixed, push: { interval: 1s, closed: true } }
  - { name: web, pull: {}, static_configs: [{ targets: ['10.0.0.2:1'], labels: { node: web-1 } }] }
`;

const start = () => {
  const loaded = loadConfig(CONFIG, null);
  assert.ok(loaded.ok);
  const { config } = loaded;
  const plans = new Map<NodeId, NodePlan>();
  const counted: string[] = [];
  let changes = 0;
  let now = 0;
  const pushes = createPushes();
  const planned = (id: NodeId) => plans.get(id);
  const count = (heartbeats: ReturnType<typeof pushes.admit>): void => {
    for (const { id, heartbeat: counting } of heartbeats) counted.push(`${id} ${counting.seq}`);
  };
  const plan = (name: string, pool: string): void => {
    const id = toNodeId(name);
    const place = { labels: {}, host: name, address: `${name}:1`, etaMs: 1000, liveness: null };
    plans.set(id, { id, name, pool, ...place });
  };
  return {
    pushes,
    counted,
    plan,
    changes: () => changes,
    pass: (ms: Ms): void => {
      now += ms;
    },
    /** Processes waiting heartbeats without planning new nodes. */
    admit: (): void => count(pushes.admit(planned)),
    /** Plans every new node first, as `watch` does. */
    planAll: (): void => {
      for (const nodes of pushes.nodes().values())
        for (const [id, node] of nodes) if (!plans.has(id)) plans.set(id, node);
      count(pushes.admit(planned));
    },
    free: () => pushes.refresh(now),
    codes: (job: string, ...heartbeats: readonly ArrivedHeartbeat[]): string[] => {
      const taken = pushes.take(
        config.heartbeats.filter(({ name }) => name === job),
        heartbeats,
        planned,
        now,
      );
      if (taken.isPlanStale) changes += 1;
      count(taken.counted);
      return taken.rejected.map(({ index, code }) => `${index} ${code}`);
    },
  };
};

test('requests a single plan for nodes that arrive together, and holds their heartbeats until then', () => {
  const { pushes, counted, codes, planAll, changes } = start();
  assert.deepEqual(
    codes('fleet', heartbeat('a', 1), heartbeat('b', 1), heartbeat('a', 2), heartbeat('a', 2)),
    ['3 old-sequence'],
  );
  assert.deepEqual([counted, changes()], [[], 1]);
  assert.deepEqual([...(pushes.nodes().get('fleet')?.keys() ?? [])], ['a', 'b']);
  planAll();
  assert.deepEqual(counted, ['a 2', 'b 1']);
  planAll();
  codes('fleet', heartbeat('b', 2));
  assert.deepEqual([counted, changes()], [['a 2', 'b 1', 'b 2'], 1]);
});

test('rejects heartbeats of nodes that are probed, belong to a cluster, or push to another job', () => {
  const { counted, codes, plan } = start();
  plan('kv-1', 'kv');
  plan('web-1', 'web');
  plan('job-1', 'batch');
  assert.deepEqual(codes('fleet', heartbeat('kv-1', 1), heartbeat('web-1', 1), heartbeat('job-1', 1)), [
    '0 not-pushed',
    '1 not-pushed',
    '2 not-pushed',
  ]);
  assert.deepEqual(codes('batch', heartbeat('job-1', 1)), []);
  assert.deepEqual(counted, ['job-1 1']);
});

test('discards waiting heartbeats if the node turns out to belong to a cluster', () => {
  const { admit, counted, codes, plan } = start();
  assert.deepEqual(codes('fleet', heartbeat('kv-1', 1)), []);
  plan('kv-1', 'kv');
  admit();
  assert.deepEqual(counted, []);
});

test('a flood of new nodes does not affect other jobs or configured nodes, and is removed once it stops', () => {
  const { pushes, codes, plan, planAll, pass, free } = start();
  const flood = Array.from({ length: MAX_PLACES + 1 }, (_, i) => heartbeat(`x-${i}`));
  assert.deepEqual(codes('fleet', ...flood), [`${MAX_PLACES} too-many-nodes`]);
  planAll();
  plan('known', 'fleet');
  assert.deepEqual(codes('fleet', heartbeat('known')), []);
  assert.deepEqual(codes('batch', heartbeat('job-1')), []);
  pass(3_600_000);
  codes('fleet', heartbeat('x-7'));
  free();
  assert.deepEqual(codes('fleet', heartbeat('late')), []);
  assert.deepEqual([...(pushes.nodes().get('fleet')?.keys() ?? [])], ['x-7', 'late']);
});

test('places of a full job are free after an hour of silence, whatever interval their nodes claim', () => {
  const { pushes, codes, pass, free } = start();
  const daily = (node: string) => ({ ...heartbeat(node), intervalMs: 86_400_000 });
  codes('fleet', ...Array.from({ length: MAX_PLACES }, (_, i) => daily(`x-${i}`)));
  pass(3_500_000);
  free();
  assert.deepEqual(codes('fleet', daily('late')), ['0 too-many-nodes']);
  assert.equal(pushes.nodes().get('fleet')?.get(toNodeId('x-0'))?.etaMs, 86_400_000);
  pass(100_000);
  free();
  assert.deepEqual(codes('fleet', daily('late')), []);
});

test('a closed job accepts configured nodes only', () => {
  const { codes, plan } = start();
  plan('known', 'fixed');
  assert.deepEqual(codes('fixed', heartbeat('known'), heartbeat('stranger')), ['1 unknown-node']);
});

/** A monitor with one job for nodes that push. Each start gets what the one before has saved. */
const startMonitor = (mono: Ms, past: Past | null) => {
  const loaded = loadConfig('heartbeats: [{ name: fleet, push: { interval: 1s } }]', null);
  assert.ok(loaded.ok);
  const monitor = createMonitor({ name: 'm', boot: `b${mono}` });
  let now = mono;
  const step = (input: Input): void => {
    assert.deepEqual(monitor.step(input, { wall: 1e12 + now, mono: now }).failures, []);
  };
  step({ kind: 'restored', past });
  step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  return {
    /** Every second, these nodes send a heartbeat. */
    run: (ms: Ms, heartbeats: readonly ArrivedHeartbeat[] = []): void => {
      for (const end = now + ms; now < end; now += 50) {
        if (now % 1000 === 0 && heartbeats.length > 0)
          step({ kind: 'heartbeats', heartbeats, jobs: ['fleet'] });
        step({ kind: 'tick', loopCounters: { main: now / 25, data: now / 25 } });
      }
    },
    states: () =>
      Object.fromEntries([...monitor.state.projection().nodes].map(([id, { state }]) => [id, state])),
    labelsOf: (id: string) => monitor.state.projection().nodes.get(id)?.labels,
    stop: (): Past => ({
      projection: projectionToJson(monitor.state.projection()),
      pools: monitor.state.learned(),
      lastAliveAt: 1e12 + now,
    }),
  };
};

test('a node that pushes is still monitored after our restart, however long ago it stopped', () => {
  const first = startMonitor(0, null);
  first.run(3000, [heartbeat('old'), heartbeat('a b')]);
  first.run(600_000, [heartbeat('a b'), heartbeat('new')]);
  first.run(60_000, [heartbeat('new')]);
  assert.deepEqual(first.states(), { old: 'down', [toNodeId('a b')]: 'down', new: 'up' });
  const second = startMonitor(1_000_000, first.stop());
  second.run(60_000);
  assert.deepEqual(
    second.states(),
    { old: 'down', [toNodeId('a b')]: 'down', new: 'down' },
    'new stopped during the restart',
  );
  second.run(10_000, [heartbeat('a b')]);
  assert.equal(second.states()[toNodeId('a b')], 'up');
});

test('a node is judged by the interval that it claims now, and has the labels that it sends now', () => {
  const monitor = startMonitor(0, null);
  monitor.run(10_000, [{ ...heartbeat('a'), intervalMs: 1000, labels: { zone: 'a' } }]);
  monitor.run(2000, [{ ...heartbeat('a'), intervalMs: 60_000, labels: { zone: 'b' } }]);
  monitor.run(90_000);
  assert.deepEqual([monitor.states(), monitor.labelsOf('a')], [{ a: 'up' }, { zone: 'b' }]);
  monitor.run(60_000);
  assert.deepEqual(monitor.states(), { a: 'down' });
});
