import assert from 'node:assert/strict';
import { test } from 'node:test';

import { toHostPort } from '#lib/model/targets/host-port.ts';
import type { Ms } from '#lib/model/time.ts';

import { begin, CANARY, CONFIG } from '../testdata/scripted-monitor.ts';
import type { Said } from '../testdata/scripted-monitor.ts';

test('reports isolation when all nodes fall silent at once, and detects a real failure afterwards', () => {
  const isCut = (at: Ms): boolean => at >= 20_000 && at < 320_000;
  const { run } = begin((node, at) => (isCut(at) || (node === 'n3' && at >= 20_000) ? 'nothing' : 'ok'));
  run(20_000);
  assert.deepEqual(run(300_000), [
    '22.2 monitor.isolated: Quorate has had no network connection since then. The states shown are the last known ones.',
  ]);
  assert.deepEqual(run(100_000), [
    '320.2 monitor.isolated: Quorate has its network back after 5 min 1 s.',
    '323.2 node.suspect: n3 is suspect: no heartbeat for 3 s.',
    '323.2 quorum.at-risk: kv can’t tolerate another failure.',
    '330.2 node.down: n3 is down: no heartbeat for 10 s.',
  ]);
});

test('a monitor that restarts without a network reports isolation, not node failures', () => {
  const before = begin(() => 'ok');
  before.run(20_000);
  const { run } = begin(() => 'nothing', { past: before.past(), from: 60_000 });
  assert.deepEqual(run(60_000), [
    '60.0 monitor.started: Quorate started.',
    '63.0 monitor.isolated: Quorate has had no network connection since then. The states shown are the last known ones.',
  ]);
});

test('stays isolated across a restart until anything responds', () => {
  const one = 'heartbeats: [{ name: web, static_configs: [{ targets: ["10.0.0.1:1"] }] }]\n';
  const config = one + CANARY;
  const before = begin((_node, at) => (at >= 20_000 ? 'nothing' : 'ok'), { config });
  before.run(30_000);
  const { run } = begin((_node, at) => (at >= 100_000 ? 'ok' : 'nothing'), {
    config,
    past: before.past(),
    from: 31_000,
  });
  assert.deepEqual(run(80_000), [
    '31.0 monitor.started: Quorate started.',
    '34.0 monitor.isolated: Quorate has had no network connection since then. The states shown are the last known ones.',
    '100.1 monitor.isolated: Quorate has its network back after 1 min 21 s.',
  ]);
  const back = begin(() => 'ok', { config, past: before.past(), from: 31_000 });
  assert.deepEqual(back.run(10_000), ['31.0 monitor.started: Quorate started.']);
  const emptied = begin(() => 'nothing', { config: CANARY, past: before.past(), from: 31_000 });
  assert.equal(emptied.run(10_000).filter((line) => line.includes('monitor.isolated')).length, 0);
});

test('detects isolation even if one node falls silent earlier than the others', () => {
  const { run, past } = begin((node, at) => (at >= (node === 'n1' ? 20_000 : 30_000) ? 'nothing' : 'ok'));
  run(20_000);
  assert.deepEqual(run(60_000), [
    '22.2 node.suspect: n1 is suspect: no heartbeat for 3.1 s.',
    '32.2 monitor.isolated: Quorate has had no network connection since then. The states shown are the last known ones.',
  ]);
  assert.equal(past().projection.clusters[0]?.leader?.node, 'n1');
});

test('a canary that responds proves that the outage is real', () => {
  const { run } = begin((node, at) => (at >= 20_000 && node !== '10.0.0.9:53' ? 'nothing' : 'ok'), {
    config: CONFIG + CANARY,
  });
  run(20_000);
  assert.deepEqual(
    run(60_000).map((line) => line.replace(/:.*/, '')),
    [
      ...['22.2 node.suspect', '22.2 node.suspect', '22.2 node.suspect', '22.2 quorum.at-risk'],
      ...['29.2 node.down', '29.2 node.down', '29.2 node.down', '29.2 quorum.lost'],
    ],
  );
});

test('a monitor notices that it lost its network while all other nodes are down; a short gap of the canary is none', () => {
  const others =
    'heartbeats: [{ name: web, static_configs: [{ targets: ["127.0.0.1:1", "10.9.9.9:1"] }] }]\n';
  const isolatedWith = (cutMs: Ms): string[] => {
    const { run } = begin(
      (node, at) => {
        if (node === '127.0.0.1:1') return 'ok';
        if (node === '10.9.9.9:1') return 'nothing'; // a mistyped address
        if (at >= 60_000 && at < 60_000 + cutMs) return 'nothing';
        return at >= 20_000 && node !== '10.0.0.9:53' ? 'refused' : 'ok';
      },
      { config: CONFIG + others + CANARY },
    );
    return run(120_000).filter((line) => line.includes('monitor.isolated'));
  };
  assert.deepEqual(isolatedWith(4000), []);
  const [lost, back] = isolatedWith(20_000);
  assert.match(lost ?? '', /^6[7-9]\.\d monitor.isolated: Quorate has had no network connection/);
  assert.match(back ?? '', /^8[01]\.\d monitor.isolated: Quorate has its network back/);
});

test('a heartbeat that is pushed from somewhere does not hide the loss of the network', () => {
  const config = `${CONFIG}heartbeats: [{ name: edge, push: {} }]\n${CANARY}`;
  const { run, push } = begin((_node, at) => (at >= 20_000 ? 'nothing' : 'ok'), { config });
  const lines: string[] = [];
  for (let second = 0; second < 60; second += 1) {
    push('local-script', {});
    lines.push(...run(1000));
  }
  assert.equal(lines.filter((line) => line.includes('monitor.isolated')).length, 1);
  assert.deepEqual(
    lines.filter((line) => /node\.down|quorum\.lost/.test(line)),
    [],
  );
});

test('when all nodes push from other machines, the gateway tells their outage from the loss of our network', () => {
  const play = (isRemote: boolean, gateway: Said) => {
    let wasAsked = false;
    const { run, push } = begin(
      (_gateway, at) => {
        wasAsked = true;
        return at < 20_000 ? 'refused' : gateway;
      },
      {
        config: 'heartbeats: [{ name: edge, push: { interval: 1s } }]',
        defaults: { defaultCanaries: { addresses: [toHostPort('10.0.0.9:53')], ownHosts: [] } },
      },
    );
    for (let second = 0; second < 20; second += 1) {
      for (const node of ['a', 'b']) push(node, {}, isRemote);
      run(1000);
    }
    const kinds = run(60_000).flatMap((line) => /monitor\.isolated|node\.down/.exec(line) ?? []);
    return { wasAsked, kinds };
  };
  assert.deepEqual(play(true, 'nothing'), { wasAsked: true, kinds: ['monitor.isolated'] });
  assert.deepEqual(play(true, 'refused'), { wasAsked: true, kinds: ['node.down', 'node.down'] });
  assert.deepEqual(play(false, 'nothing'), { wasAsked: false, kinds: ['node.down', 'node.down'] });
});

test('a connection that a server closes does not hide that our packets are lost, nor cause that claim', () => {
  const eventsOf = (said: (node: string, at: Ms) => Said): string[] => {
    const { run } = begin((node, at) => (at < 20_000 ? 'ok' : said(node, at)), { config: CONFIG + CANARY });
    run(20_000);
    return run(60_000).flatMap((line) => /monitor\.isolated|quorum\.lost/.exec(line) ?? []);
  };
  for (const closedAt of [22_000, 23_000, 25_000])
    assert.deepEqual(
      eventsOf((node, at) => (node === 'n1' && at >= closedAt && at < closedAt + 500 ? 'reset' : 'nothing')),
      ['monitor.isolated'],
    );
  const { run, state } = begin((node, at) => (at < 20_000 || node === '10.0.0.9:53' ? 'ok' : 'reset'), {
    config: CONFIG + CANARY,
  });
  assert.deepEqual(
    run(40_000).filter((line) => line.includes('monitor.isolated')),
    [],
  );
  assert.equal(state.projection().clusters.get('kv')?.level, 'unknown');
});

test('reports isolation when a canary falls silent together with the only node', () => {
  const one = 'heartbeats: [{ name: web, static_configs: [{ targets: ["10.0.0.1:1"] }] }]\n';
  const { run } = begin((_node, at) => (at >= 20_000 ? 'nothing' : 'ok'), { config: one + CANARY });
  run(20_000);
  assert.deepEqual(run(60_000), [
    '22.1 monitor.isolated: Quorate has had no network connection since then. The states shown are the last known ones.',
  ]);
  const alone = begin((_node, at) => (at >= 20_000 ? 'nothing' : 'ok'), { config: one });
  alone.run(20_000);
  assert.deepEqual(alone.run(60_000), [
    '24.5 node.suspect: 10.0.0.1:1 is suspect: no heartbeat for 5.5 s.',
    '29.1 node.down: 10.0.0.1:1 is down: no heartbeat for 10 s.',
  ]);
});

test('a series of short losses of the network neither hides an outage nor causes one', () => {
  const outagesWith = (dead: readonly string[]): string[] => {
    const { run } = begin(
      (node, at) => {
        const isCut = at >= 20_000 && (at - 20_000) % 3000 < 2000;
        return isCut || (at >= 23_000 && dead.includes(node)) ? 'nothing' : 'ok';
      },
      { config: CONFIG + CANARY },
    );
    return run(45_000).flatMap((line) => /node\.down|quorum\.lost/.exec(line) ?? []);
  };
  assert.deepEqual(outagesWith(['n2', 'n3']), ['node.down', 'node.down', 'quorum.lost']);
  assert.deepEqual(outagesWith([]), []);
});
