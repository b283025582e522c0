import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { begin, CONFIG, EPOCH } from './testdata/scripted-monitor.ts';
import type { Said } from './testdata/scripted-monitor.ts';

const from =
  (start: Ms, end = Infinity) =>
  (node: string, at: Ms): boolean =>
    node === 'n3' && at >= start && at < end;

test('an interim replica judges only the nodes that have pushed to it', () => {
  const config = 'heartbeats: [{ name: edge, push: { interval: 1s } }]';
  const pushFor = (monitor: ReturnType<typeof begin>, seconds: number, ...nodes: string[]): string[] =>
    Array.from({ length: seconds }).flatMap(() => {
      for (const node of nodes) monitor.push(node, {});
      return monitor.run(1000);
    });
  const leader = begin(() => 'ok', { config });
  pushFor(leader, 5, 'dead', 'dying', 'elsewhere', 'here');
  pushFor(leader, 60, 'dying', 'elsewhere', 'here');
  const interim = begin(() => 'ok', { config, past: leader.past(), from: 70_000, isInterim: true });
  const states = () =>
    Object.fromEntries(interim.snapshot().nodes.map(({ status }) => [status.id, status.state]));
  const events = [...pushFor(interim, 5, 'dying', 'here'), ...pushFor(interim, 60, 'here')];
  assert.deepEqual(states(), { dead: 'down', dying: 'down', elsewhere: 'unknown', here: 'up' });
  assert.equal(events.filter((line) => line.includes('elsewhere')).length, 1, 'it was never suspect');
  pushFor(interim, 1, 'elsewhere');
  assert.equal(states().elsewhere, 'up');
});

test('a killed member is certainly down as soon as it refuses connections', () => {
  const isGone = from(20_000);
  const { run, kill } = begin((node, at) => (isGone(node, at) ? 'refused' : 'ok'));
  assert.deepEqual(run(20_000), [
    '0.0 monitor.started: Quorate started.',
    '0.0 node.added: Now monitoring n1.',
    '0.0 node.added: Now monitoring n2.',
    '0.0 node.added: Now monitoring n3.',
    '0.0 node.up: n1 is up.',
    '0.0 node.up: n2 is up.',
    '0.0 node.up: n3 is up.',
  ]);
  kill('n3');
  assert.deepEqual(run(20_000), [
    '20.0 node.down: n3 is down: its host responds, but the process refuses connections.',
    '20.1 quorum.at-risk: kv can’t tolerate another failure.',
  ]);
});

test('the peers of a suspect member are asked every second, also after a late tick', () => {
  for (const blockedMs of [0, 50, 100, 150, 200, 250]) {
    const isSilent = from(20_000);
    const askedAt: Ms[] = [];
    const { run, block } = begin((node, at, endpoint) => {
      if (node === 'n2' && endpoint === 'metrics' && at >= 24_000) askedAt.push(at);
      return isSilent(node, at) ? 'nothing' : 'ok';
    });
    run(19_360);
    block(blockedMs);
    run(8640 - blockedMs);
    assert.ok(askedAt.length >= 4, `after ${blockedMs} ms: ${askedAt.join(', ')}`);
  }
});

test('a pushed heartbeat does not prove that the host of a probed node responds', () => {
  const isGone = from(20_000);
  const { run, push } = begin((node, at) => (isGone(node, at) ? 'refused' : 'ok'), {
    config: `${CONFIG}heartbeats: [{ name: edge, push: {} }]\n`,
  });
  run(20_000);
  const events = Array.from({ length: 5 }, () => {
    push('forged', { host: 'c' });
    return run(1000);
  }).flat();
  assert.deepEqual(
    events.filter((line) => line.includes('n3')),
    ['22.2 node.suspect: n3 is suspect: no heartbeat for 3.1 s.'],
  );
});

test('a node that was never heard has no event in its first seconds except that it was added', () => {
  assert.deepEqual(begin(() => 'refused').run(5000), [
    '0.0 monitor.started: Quorate started.',
    ...[1, 2, 3].map((i) => `0.0 node.added: Now monitoring n${i}.`),
  ]);
});

test('a frozen member becomes suspect, then down, and is up again after responding for a while', () => {
  const isFrozen = from(20_000, 60_000);
  const { run } = begin((node, at) => (isFrozen(node, at) ? 'nothing' : 'ok'));
  run(20_000);
  assert.deepEqual(run(60_000), [
    '22.2 node.suspect: n3 is suspect: no heartbeat for 3.1 s.',
    '22.2 quorum.at-risk: kv can’t tolerate another failure.',
    '29.2 node.down: n3 is down: no heartbeat for 10 s.',
    '60.1 node.recovering: n3 is responding again.',
    '62.1 node.up: n3 is up.',
  ]);
});

test('does not count our own stall as silence of the nodes', () => {
  const { run, block } = begin(() => 'ok');
  run(20_000);
  block(15_000);
  assert.deepEqual(run(20_000), [
    '35.0 monitor.stall: Quorate paused for 15 s (watch thread). Heartbeats missed meanwhile don’t count.',
  ]);
});

test('a node isn’t silent while first probes are postponed, but afterwards', () => {
  const before = begin(() => 'ok');
  before.run(20_000);
  const isUnheard = from(30_000);
  const { run } = begin((node, at) => (isUnheard(node, at) ? 'nothing' : 'ok'), {
    past: before.past(),
    from: 30_000,
  });
  assert.deepEqual(run(20_000, true), ['30.0 monitor.started: Quorate started.']);
  assert.match(run(20_000).join(), /node\.down: n3/);
});

test('after our restart, a node that was down stays down without a new event until it is heard', () => {
  const isGone = from(20_000, 90_000);
  const probeResults = (node: string, at: Ms): Said => (isGone(node, at) ? 'refused' : 'ok');
  const before = begin(probeResults);
  before.run(20_000);
  before.kill('n3');
  before.run(20_000);
  const { run } = begin(probeResults, { past: before.past(), from: 60_000 });
  assert.deepEqual(run(50_000), [
    '60.0 monitor.started: Quorate started.',
    '90.1 node.recovering: n3 is responding again.',
    '92.1 node.up: n3 is up.',
  ]);
});

const FLEET =
  'heartbeats: [{ name: web, pull: { path: / }, static_configs: [{ targets: ["10.0.1.1:1"] }] }]\n';

test('nodes keep their clusters and roles after our restart, although no status changes', () => {
  const config = CONFIG + FLEET;
  const first = begin(() => 'ok', { config });
  first.run(10_000);
  const second = begin(() => 'ok', { config, past: first.past(), from: 20_000 });
  second.run(10_000);
  assert.deepEqual(['n1', 'n2', '10.0.1.1:1'].map(second.rolesOf), [
    ['leader of kv'],
    ['follower of kv'],
    ['peer of web'],
  ]);
});

test('nodes keep their clusters and roles when the detection settings change', () => {
  const monitor = begin(() => 'ok', { config: CONFIG + FLEET });
  monitor.run(10_000);
  monitor.configure(`${CONFIG}${FLEET}detection: { max_silence: 45s }\n`);
  monitor.run(10_000);
  assert.deepEqual(['n1', '10.0.1.1:1'].map(monitor.rolesOf), [['leader of kv'], ['peer of web']]);
});

test('a node that stays monitored no longer belongs to a cluster that was removed', () => {
  const other = CONFIG.replace('clusters:\n', '').replace('kv', 'old');
  const monitor = begin(() => 'ok', { config: CONFIG + other });
  monitor.run(10_000);
  assert.deepEqual(monitor.rolesOf('n1'), ['leader of kv', 'leader of old']);
  monitor.configure(CONFIG);
  monitor.run(10_000);
  assert.deepEqual(monitor.rolesOf('n1'), ['leader of kv']);
});

test('a monitor on a busy machine delays suspicion by seconds, but does not hide it', () => {
  const web =
    'heartbeats: [{ name: web, static_configs: [{ targets: ["10.0.0.1:1", "10.0.0.2:1", "10.0.0.3:1"] }] }]\n';
  const isFrozen = from(310_000);
  const { run, block, past } = begin(
    (node, at) => (node === '10.0.0.3:1' && isFrozen('n3', at) ? 'nothing' : 'ok'),
    { config: web },
  );
  run(300_000);
  const lines: string[] = [];
  for (let second = 300; second < 322; second += 1) {
    block(300);
    lines.push(...run(700));
  }
  assert.ok(lines.some((line) => line.includes('node.suspect: 10.0.0.3:1')));
  assert.equal(past().projection.clusters[0]?.level, 'degraded');
});

test('nodes that are on time aren’t evaluated, but have their history, and one that falls silent is noticed', () => {
  const config = `heartbeats:
  - { name: web, interval: 1s, pull: { path: / }, static_configs: [{ targets: ["10.0.0.1:1", "10.0.0.2:1"] }] }\n`;
  const isSilent = (node: string, at: Ms): boolean => node === '10.0.0.2:1' && at >= 60_000;
  const { run, state } = begin((node, at) => (isSilent(node, at) ? 'nothing' : 'ok'), { config });
  run(10_000);
  const evaluations = state.evaluations();
  run(50_000);
  assert.equal(state.evaluations(), evaluations);
  assert.equal(state.groups.get('web')?.status()?.level, 'healthy');
  assert.match(run(40_000).join('\n'), /node\.suspect: 10\.0\.0\.2:1[^]*node\.down: 10\.0\.0\.2:1/);
  assert.equal(state.groups.get('web')?.status()?.level, 'degraded');
  const [punctual = [], silent = []] = Array.from(state.nodes.values(), ({ runtime }) =>
    runtime.history.points().map(({ value }) => value),
  );
  assert.deepEqual(
    punctual,
    Array.from({ length: 99 }, () => 0),
  );
  assert.deepEqual(silent.slice(0, 59), punctual.slice(0, 59));
  assert.ok(silent.slice(62).every((phi) => phi !== null && phi > 0));
});

const THREE = `heartbeats:
  - { name: web, interval: 1s, pull: { path: / }, static_configs: [{ targets: ["10.0.0.1:1", "10.0.0.2:1", "10.0.0.3:1"] }] }\n`;
const lastFallsSilent = (node: string, at: Ms): Said =>
  node === '10.0.0.3:1' && at >= 61_000 ? 'nothing' : 'ok';

test('the series of the members of a plain group aren’t written again when only its status changes', () => {
  const { run, written } = begin(lastFallsSilent, { config: THREE });
  run(61_000); // the periodic write comes every 15 s
  written.clear();
  assert.match(run(13_000).join('\n'), /node\.suspect/);
  assert.ok(written.has('quorate_node_state'));
  assert.ok(!written.has('quorate_member_info'));
  run(2000);
  assert.equal(written.get('quorate_member_info'), 3);
});

test('the most suspect member is the first one while all are on time, and then the one that is late', () => {
  const { run, snapshot } = begin(lastFallsSilent, { config: THREE });
  const mostSuspect = () => snapshot().clusters[0]?.mostSuspect;
  run(60_500);
  assert.deepEqual([mostSuspect()?.node, mostSuspect()?.phi], ['10.0.0.1:1', 0]);
  run(1000);
  assert.equal(mostSuspect()?.node, '10.0.0.3:1');
});

test('after our restart, the last heartbeat of a node that was down is still its real one', () => {
  const first = begin(lastFallsSilent, { config: THREE });
  first.run(120_000);
  const second = begin(lastFallsSilent, { config: THREE, past: first.past(), from: 3_600_000 });
  assert.deepEqual(second.run(500), ['3600.0 monitor.started: Quorate started.']);
  const [before, after] = [first, second].map(({ snapshot }) => snapshot().nodes.at(-1) ?? assert.fail());
  assert.equal(before?.silentSince, EPOCH + 60_010);
  assert.deepEqual([after?.status.state, after?.silentSince], ['down', before.silentSince]);
  assert.ok((after?.phi ?? 0) >= (after?.downLimit ?? Infinity));
});

test('after our restart, a node that has always refused connections still has no last heartbeat', () => {
  const config = CONFIG.replace('host: c', 'host: a');
  const refuses = (node: string): Said => (node === 'n3' ? 'refused' : 'ok');
  const first = begin(refuses, { config });
  first.run(20_000);
  const second = begin(refuses, { config, past: first.past(), from: 60_000 });
  second.run(20_000);
  for (const { snapshot } of [first, second]) {
    const { status, silentSince } = snapshot().nodes.at(-1) ?? assert.fail();
    assert.deepEqual([status.id, status.state, silentSince], ['n3', 'down', null]);
  }
});

test('a large fleet counts first heartbeats once a second, but a failure at once', () => {
  const targets = Array.from({ length: 1001 }, (_, i) => `10.0.0.1:${i + 1}`);
  const [late, crashing] = targets;
  const job = { name: 'fleet', interval: '1500ms', pull: { path: '/' }, static_configs: [{ targets }] };
  const { run, kill, state } = begin(
    (node, at) =>
      node === late && at < 1000 ? 'nothing' : node === crashing && at >= 2500 ? 'refused' : 'ok',
    { config: JSON.stringify({ heartbeats: [job] }) },
  );
  const sentenceAfter = (ms: Ms): string | undefined => {
    run(ms, true);
    return state.groups.get('fleet')?.status()?.sentence.code;
  };
  assert.equal(sentenceAfter(1900), 'verdict.nodes-some');
  assert.equal(state.nodes.get(late ?? '')?.decision.state, 'up');
  assert.equal(sentenceAfter(600), 'verdict.nodes-up');
  kill(crashing ?? '');
  assert.equal(sentenceAfter(500), 'verdict.nodes-down');
});
