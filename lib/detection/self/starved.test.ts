import assert from 'node:assert/strict';
import { test } from 'node:test';

import { obstacleOfNode } from '#lib/maintenance/obstacles.ts';
import { renderText } from '#lib/messages/render.ts';

import { nodeDetail } from '../snapshots.ts';
import { playStarved } from '../testdata/starved.ts';

const calm = (): ReturnType<typeof playStarved> => {
  const monitor = playStarved();
  monitor.run(30_000);
  assert.deepEqual(
    ['kv', 'web', 'edge'].map((id) => monitor.cluster(id).level),
    ['healthy', 'healthy', 'healthy'],
  );
  monitor.events();
  return monitor;
};

/** For how long it stalls and runs by turns, and by when a silent node is no longer up. In the last, every tick is late. */
const STARVATIONS = [
  [450, 50, 7000],
  [2000, 200, 12_000],
  [1500, 50, 12_000],
] as const;

for (const [stallMs, runMs, withinMs] of STARVATIONS) {
  const starved = `a monitor that runs for ${runMs} ms after each stall of ${stallMs} ms`;

  test(`${starved} calls silent members, checks and pushing nodes unknown`, () => {
    const { world, starve, run, node, cluster, series, state, now } = calm();
    world.silent = new Set(['n3', 'w1', 'e1']);
    starve(withinMs, stallMs, runMs);
    for (const id of world.silent) {
      assert.deepEqual([node(id).state, node(id).failure?.kind], ['unknown', 'delayed'], id);
      assert.equal(series.get(`quorate_node_state ${id} up`), 0);
      assert.equal(obstacleOfNode(state, id, now()), 'unread');
    }
    assert.deepEqual(cluster('kv').quorum?.margin, { optimistic: 1, pessimistic: 0 });
    assert.notEqual(cluster('kv').level, 'healthy');
    assert.deepEqual([cluster('web').level, cluster('edge').level], ['unknown', 'unknown']);
    world.silent.clear();
    run(5000);
    assert.deepEqual(
      ['kv', 'web', 'edge'].map((id) => cluster(id).level),
      ['healthy', 'healthy', 'healthy'],
    );
  });

  test(`${starved} believes the peers that don’t hear a silent member`, () => {
    const { world, starve, node, cluster } = calm();
    world.silent.add('n3');
    world.peersHear = false;
    starve(withinMs, stallMs, runMs);
    assert.equal(node('n3').state, 'suspect');
    starve(withinMs, stallMs, runMs);
    assert.equal(node('n3').state, 'down');
    assert.deepEqual(cluster('kv').quorum?.margin, { optimistic: 0, pessimistic: 0 });
  });

  test(`${starved} notices that a cluster has lost its leader`, () => {
    const { world, starve, cluster } = calm();
    world.leader = null;
    starve(withinMs, stallMs, runMs);
    assert.notEqual(cluster('kv').level, 'healthy');
  });
}

test('a starved monitor waits longer for a silent member, but not for one that refuses connections, unless peers hear it', () => {
  const stateOf = (refuses: boolean, peersHear: boolean | null) => {
    const { world, starve, node } = calm();
    starve(20_000, 400, 1000);
    Object.assign(world, { silent: new Set(['n3']), refuses, peersHear });
    starve(20_000, 400, 1000);
    return node('n3').state;
  };
  assert.equal(stateOf(true, null), 'down');
  assert.notEqual(stateOf(true, true), 'down');
  assert.notEqual(stateOf(false, null), 'down');
});

test('a starved monitor has no news of healthy nodes', () => {
  const { starve, run, events } = calm();
  starve(90_000, 450, 50);
  starve(90_000, 2000, 200);
  run(10_000);
  assert.deepEqual(events(), []);
});

test('a monitor that only ever has stale reports of a cluster blames itself', () => {
  const { starve, cluster, node } = calm();
  starve(20_000, 3000, 50);
  assert.deepEqual([cluster('kv').sentence.code, node('n1').state], ['verdict.monitor-slow', 'up']);
});

test('long stalls, also one right after another, cause no events of healthy nodes', () => {
  const { starve, run, events } = calm();
  for (const stallMs of [3000, 20_000, 600_000]) {
    starve(2 * stallMs, stallMs, 10);
    run(10_000);
  }
  assert.deepEqual(events(), []);
});

test('a starved monitor doesn’t call a member down that its peers hear', () => {
  const { world, starve, events } = calm();
  world.silent.add('n3');
  world.peersHear = true;
  starve(120_000, 450, 50);
  assert.ok(!events().includes('node.down n3'));
});

test('a starved monitor that hears no majority says why it can’t judge the cluster', () => {
  const { world, starve, cluster, state, now } = calm();
  world.silent = new Set(['n2', 'n3']);
  starve(7000, 450, 50);
  const { level, sentence, why } = cluster('kv');
  const detail = nodeDetail(state, 'n3', { wall: now(), mono: now() });
  assert.equal(level, 'unknown');
  assert.deepEqual(
    [sentence, why, detail?.explain].map((text) => text && renderText(text, 'en')),
    [
      'Quorate is running slowly, and can’t tell whether kv works.',
      'No recent heartbeat: n2, n3. Quorate is running too slowly to tell why.',
      'Quorate is running too slowly to judge the silence.',
    ],
  );
  assert.ok((detail?.silentMs ?? 0) >= 7000);
});

test('pushing nodes are unknown once the main thread has been blocked for more than half a minute', () => {
  const { world, run, node, events } = calm();
  world.isMainBlocked = true;
  run(25_000);
  assert.deepEqual(events(), []);
  run(15_000);
  assert.equal(node('e1').state, 'unknown');
});

test('a member that was unknown for our delays is down after our restart, if it stays silent', () => {
  const before = calm();
  before.world.silent.add('n3');
  before.starve(7000, 450, 50);
  const { world, run, node } = playStarved(before.past());
  world.silent.add('n3');
  run(35_000);
  assert.equal(node('n3').state, 'down');
});
