import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { MessageChannel } from 'node:worker_threads';

import type { WatchPeer } from '#lib/detection/service/peers.ts';
import { emptyProjection, projectionToJson } from '#lib/events/projection.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { createLoopCounters, THREADS } from '#lib/runtime/loop-heartbeat.ts';
import type { ThreadName } from '#lib/runtime/loop-heartbeat.ts';
import { link } from '#lib/runtime/rpc.ts';
import { loadConfig } from '#lib/settings/load.ts';
import type { Prober } from '#lib/systems/service/probers.ts';

import { createWatch } from './watch.ts';

type Said = { readonly outcome: 'reset' | 'refused' } | { readonly outcome: 'ok'; readonly body: object };

/** The real watch; only its clock and its network are replaced. */
const play = (text: string, answer: (url: URL) => Said, restoreWaitMs = 0) => {
  const loaded = loadConfig(text, 'q.yml');
  assert.ok(loaded.ok);
  let now = 0;
  let requests = 0;
  let landing: (() => void)[] = [];
  const clock = { wall: () => Date.UTC(2026, 0, 1) + now, mono: () => now };
  const proberOf = (target: ProbeTarget): Prober => ({
    probe: (_fresh, done) => {
      assert.ok(target.kind === 'http');
      if (target.url.includes('throws')) throw new RangeError('options.port should be >= 0 and < 65536');
      requests += 1;
      const sentAt = clock.wall();
      const said = answer(new URL(target.url));
      const isOk = said.outcome === 'ok';
      landing.push(() => {
        const common = { sentAt, at: clock.wall(), monoAt: now, rttMs: 10, outcome: said.outcome };
        const landed: ProbeAnswer = isOk
          ? { ...common, error: null, body: Buffer.from(JSON.stringify(said.body)), status: 200 }
          : { ...common, error: said.outcome, body: null, status: null };
        done(landed);
      });
      return { expire: () => undefined };
    },
    close: () => undefined,
  });
  const loopCounters = createLoopCounters();
  const counters = new Int32Array(loopCounters);
  mock.timers.enable({ apis: ['setInterval', 'setTimeout'] });
  const stopping = new AbortController();
  const options = { monitor: 'm', boot: 'b', config: loaded.config, found: [], loopCounters, restoreWaitMs };
  const watch = createWatch(options, clock, () => 0.37, proberOf);
  void watch.run(stopping.signal);
  return {
    watch,
    requests: () => requests,
    /** Suspends the whole process for some time. */
    freeze: (ms: Ms): void => {
      now += ms;
    },
    /** @param stalled a thread whose event loop is blocked meanwhile */
    run: (ms: Ms, stalled: ThreadName | null = null): void => {
      for (const end = now + ms; now < end; now += 10) {
        THREADS.forEach((name, i) => (counters[i] = (counters[i] ?? 0) + (name === stalled ? 0 : 1)));
        const landed = landing;
        landing = [];
        for (const land of landed) land();
        mock.timers.tick(10);
      }
    },
    end: (): void => {
      stopping.abort();
      mock.timers.reset();
    },
  };
};

test('probes an endpoint that resets every connection at its interval, not at every turn', () => {
  const config = 'clusters:\n  - name: kv\n    system: raft\n    members: [{ address: "10.0.0.1:1" }]\n';
  const { requests, run, end } = play(config, () => ({ outcome: 'reset' }));
  try {
    run(30_000);
    const before = requests();
    run(10_000);
    assert.ok(requests() - before < 100, `${requests() - before} probes in ten seconds`);
  } finally {
    end();
  }
});

test('a probe that throws is an error of its node, and the others are still monitored', () => {
  const config =
    'heartbeats:\n  - name: web\n    static_configs: [{ targets: ["throws:1", "10.0.0.1:1", "10.0.0.2:1"] }]\n';
  const { watch, run, end } = play(config, () => ({ outcome: 'ok', body: {} }));
  try {
    run(20_000);
    const rows = watch.services.detection.heartbeatTargets().map(({ node, last }) => [node, last?.error]);
    assert.deepEqual(rows, [
      ['throws:1', 'the probe could not be sent: options.port should be >= 0 and < 65536'],
      ['10.0.0.1:1', null],
      ['10.0.0.2:1', null],
    ]);
    const states = watch.services.detection
      .changesSince(0)
      .nodes.map(({ status }) => [status.id, status.state]);
    assert.deepEqual(Object.fromEntries(states), {
      'throws:1': 'unknown',
      '10.0.0.1:1': 'up',
      '10.0.0.2:1': 'up',
    });
  } finally {
    end();
  }
});

for (const [what, members, error] of [
  [
    'lists 40,000 members',
    Array.from({ length: 40_000 }, (_, i) => ({ ID: `${i + 1}` })),
    'it lists more than 250 members or peers',
  ],
  ['has a name of 1 MB', [{ ID: '1', name: 'n'.repeat(1e6) }], 'it reports a text of more than 128 KiB'],
] as const)
  test(`a member that ${what} is a read error of its own, and other nodes are still monitored`, () => {
    const config =
      'clusters:\n  - name: kv\n    system: etcd\n    members: [{ node: n1, address: "10.0.0.1:1" }]\n' +
      'heartbeats:\n  - name: web\n    static_configs: [{ targets: ["10.0.0.2:1"] }]\n';
    let isGone = false;
    const { watch, run, end } = play(config, (url) => {
      if (url.hostname === '10.0.0.2') return isGone ? { outcome: 'refused' } : { outcome: 'ok', body: {} };
      const header = { member_id: '1' };
      return url.pathname.endsWith('/member/list')
        ? { outcome: 'ok', body: { header, members } }
        : { outcome: 'ok', body: { header, leader: '1', raftTerm: '2', raftIndex: '9' } };
    });
    const live = () => watch.services.detection.changesSince(0);
    const stateOf = (node: string) => live().nodes.find(({ status }) => status.id === node)?.status.state;
    try {
      run(20_000);
      assert.deepEqual([stateOf('n1'), stateOf('10.0.0.2:1')], ['up', 'up']);
      const kv = live().clusters.find(({ status }) => status.id === 'kv');
      assert.deepEqual(
        kv?.status.members.map(({ node, readError }) => [node, readError]),
        [['n1', error]],
      );
      isGone = true;
      run(20_000);
      assert.notEqual(stateOf('10.0.0.2:1'), 'up');
    } finally {
      end();
    }
  });

test('requests the member lists of the others as soon as a member is down', () => {
  const members = [1, 2, 3].map((i) => `{ node: n${i}, address: "10.0.0.${i}:1" }`).join(', ');
  const config = `clusters:\n  - name: kv\n    system: etcd\n    members: [${members}]\n`;
  let isGone = false;
  const lists: string[] = [];
  const { watch, run, end } = play(config, (url) => {
    const id = url.hostname.slice(-1);
    if (id === '3' && isGone) return { outcome: 'refused' };
    if (url.pathname.endsWith('/member/list')) lists.push(id);
    const header = { member_id: id };
    return { outcome: 'ok', body: { header, leader: '1', raftTerm: '2', raftIndex: '9' } };
  });
  const isDown = (): boolean =>
    watch.services.detection
      .changesSince(0)
      .nodes.some(({ status }) => status.id === 'n3' && status.state === 'down');
  try {
    run(20_000);
    isGone = true;
    while (!isDown()) {
      lists.length = 0;
      run(10);
    }
    assert.deepEqual(lists.toSorted(), ['1', '2']);
  } finally {
    end();
  }
});

/** A watch with nodes that push heartbeats. */
const playPushed = (interval = '1s') => {
  const config = `heartbeats:\n  - name: fleet\n    push: { interval: ${interval} }\ndetection: { max_silence: 8s }\n`;
  const played = play(config, () => ({ outcome: 'refused' }));
  const heartbeat = { incarnation: null, seq: null, intervalMs: null, labels: {}, arrivedAt: 0 };
  const { detection } = played.watch.services;
  return {
    ...played,
    push: (...nodes: readonly string[]) =>
      detection.push(
        nodes.map((node) => ({ ...heartbeat, node })),
        ['fleet'],
      ),
    silentMs: (node: string): Ms => detection.node(toNodeId(node))?.silentMs ?? Number.NaN,
    stateOf: (node: string) =>
      detection.changesSince(0).nodes.find(({ status }) => status.id === node)?.status.state ?? null,
  };
};

test('subtracts a freeze of this process only once from the silence of a node that pushes', async () => {
  const { push, run, freeze, silentMs, end } = playPushed();
  try {
    run(6000);
    await push('a');
    run(3000);
    freeze(5000);
    run(3000);
    freeze(5000);
    run(1000);
    const silent = silentMs('a');
    assert.ok(Math.abs(silent - 7000) <= 200, `silent for ${silent} ms instead of 7000`);
  } finally {
    end();
  }
});

test('nodes that push do not fall silent while the main thread is blocked', async () => {
  const { push, run, silentMs, stateOf, end } = playPushed();
  try {
    run(6000);
    for (let i = 0; i < 20; i += 1) {
      await push('a');
      run(1000);
    }
    run(20_000, 'main');
    assert.equal(stateOf('a'), 'up');
    const silent = silentMs('a');
    assert.ok(silent < 2500, `silent for ${silent} ms`);
  } finally {
    end();
  }
});

test('constant stalls of this process do not hide a node that is silent while others are heard', async () => {
  const { push, run, freeze, stateOf, end } = playPushed();
  try {
    run(6000);
    for (let i = 0; i < 20; i += 1) {
      await push('a', 'b');
      run(1000);
    }
    for (let i = 0; i < 36; i += 1) {
      freeze(4900);
      await push('a');
      run(100);
    }
    assert.deepEqual([stateOf('a'), stateOf('b')], ['up', 'down']);
  } finally {
    end();
  }
});

test('after a night of suspension, a node is up until it misses heartbeats again', async () => {
  const { push, run, freeze, stateOf, end } = playPushed('30s');
  try {
    run(6000);
    for (let i = 0; i < 5; i += 1) {
      await push('a', 'b');
      run(30_000);
    }
    await push('a', 'b');
    freeze(8 * 3_600_000);
    run(1000);
    await push('a');
    run(28_000);
    assert.equal(stateOf('b'), 'up');
    for (let i = 0; i < 5; i += 1) {
      await push('a');
      run(30_000);
    }
    assert.deepEqual([stateOf('a'), stateOf('b')], ['up', 'down']);
  } finally {
    end();
  }
});

test('a process that keeps stalling does not degrade a healthy cluster, but still reports a lost quorum', () => {
  const members = [1, 2, 3].map((i) => `{ node: n${i}, address: "10.0.0.${i}:1" }`).join(', ');
  const config = `clusters:\n  - name: kv\n    system: etcd\n    members: [${members}]\n`;
  let isLost = false;
  const { watch, run, freeze, end } = play(config, (url) => {
    const id = url.hostname.slice(-1);
    const header = { member_id: id };
    return isLost && id !== '1'
      ? { outcome: 'refused' }
      : { outcome: 'ok', body: { header, leader: '1', raftTerm: '2', raftIndex: '9' } };
  });
  const levels = new Set<string | undefined>();
  const stallFor = (ms: Ms): void => {
    levels.clear();
    for (let past = 0; past < ms; past += 5000) {
      freeze(4000);
      run(1000);
      levels.add(watch.services.detection.changesSince(0).clusters[0]?.status.level);
    }
  };
  try {
    run(20_000);
    stallFor(180_000);
    assert.deepEqual([...levels], ['healthy']);
    isLost = true;
    stallFor(180_000);
    assert.equal([...levels].at(-1), 'lost');
  } finally {
    end();
  }
});

test('waits for the stored state even if `data` is too slow to say anything, but not for ever', () => {
  const config = 'heartbeats: [{ name: web, static_configs: [{ targets: ["10.0.0.1:1"] }] }]';
  const { watch, run, end } = play(config, () => ({ outcome: 'ok', body: {} }), 60_000);
  try {
    run(59_000, 'data');
    assert.equal(watch.state.nodes.size, 0);
    run(2000, 'data');
    assert.equal(watch.state.nodes.size, 1);
  } finally {
    end();
  }
});

test('a node that adds itself is stored, whichever input plans it, and also if the first write fails', async () => {
  const { watch, run, end } = play('heartbeats: [{ name: batch, push: { interval: 1h } }]', () =>
    assert.fail(),
  );
  const { port1, port2 } = new MessageChannel();
  const writes: string[] = [];
  const putPools = (pools: object): void => {
    const text = JSON.stringify(pools);
    if (text.includes('worker') && writes.push(text) === 1) throw new Error('the database is away');
  };
  try {
    watch.attach('data', port1);
    const { remote } = link<WatchPeer>(port2, { putPools, ingest: () => undefined });
    const runAndDeliver = async (ms: Ms): Promise<void> => {
      run(ms);
      await remote.measured([]); // the write has arrived
      await remote.measured([]); // and so has its result
    };
    await remote.restore({ projection: projectionToJson(emptyProjection), pools: {}, lastAliveAt: null });
    await runAndDeliver(5000);
    const heartbeat = {
      node: 'worker',
      incarnation: null,
      seq: null,
      intervalMs: null,
      labels: {},
      arrivedAt: 0,
    };
    await watch.services.detection.push([heartbeat], ['batch']);
    const { observers } = watch.services;
    // A first report can't be dated, so only the second counts.
    for (let i = 0; i < 2; i += 1) observers.follow(observers.hear('standby', observers.report(), true));
    assert.equal(watch.state.nodes.size, 1, 'planned between two ticks');
    for (const expected of [1, 2, 2]) {
      await runAndDeliver(15_000);
      assert.equal(writes.length, expected);
    }
  } finally {
    end();
    port2.close();
  }
});

test('a node that was read while it was late between two evaluations isn’t shown as late for ever', () => {
  const config = 'heartbeats: [{ name: web, interval: 1s, static_configs: [{ targets: ["10.0.0.1:1"] }] }]';
  const { watch, run, freeze, end } = play(config, () => ({ outcome: 'ok', body: {} }));
  const { changesSince } = watch.services.detection;
  try {
    run(120_000);
    while ((watch.services.detection.node(toNodeId('10.0.0.1:1'))?.silentMs ?? Infinity) < 500) run(10);
    freeze(800);
    const late = changesSince(0);
    assert.ok((late.nodes[0]?.phi ?? 0) >= 0.1);
    run(5000);
    const after = changesSince(late.version);
    assert.deepEqual(
      after.nodes.map(({ phi, silentSince }) => [phi, silentSince]),
      [[0, null]],
    );
    assert.deepEqual(changesSince(after.version).nodes, []);
  } finally {
    end();
  }
});

test('stored state that arrives late is not overwritten, and brings back the nodes that stopped pushing', async () => {
  const before = playPushed();
  before.run(6000);
  await before.push('silent');
  before.run(500);
  const projection = projectionToJson(before.watch.state.projection());
  const pools = before.watch.state.learned();
  before.end();

  const { watch, push, run, stateOf, end } = playPushed();
  const { port1, port2 } = new MessageChannel();
  try {
    watch.attach('data', port1);
    const putPools = (learned: object): void => void Object.assign(pools, learned);
    const { remote } = link<WatchPeer>(port2, { putPools, ingest: () => undefined });
    run(6000);
    await push('new');
    run(5000);
    await remote.measured([]); // a write would have arrived
    await remote.restore({ projection, pools, lastAliveAt: null });
    run(60_000);
    assert.deepEqual([stateOf('silent'), stateOf('new')], ['down', 'down']);
  } finally {
    end();
    port2.close();
  }
});
