import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Trial } from './admission.ts';
import { isUnsettled } from './inventory.ts';
import { crashed, ending, podObject, setObject, T0 } from './testdata/objects.ts';
import { playThree, READ, WITHIN_MS } from './testdata/world.ts';

const REFUSED: Trial = { read: 0, hasLeader: false, isDenied: false, error: 'connection refused' };
const DENIED: Trial = { ...REFUSED, isDenied: true, error: 'NOAUTH' };
const MINUTE = 60_000;

type World = ReturnType<typeof playThree>['world'];
const newPods = (world: World) => [0, 1, 2].map((i) => podObject(`db-${i}`, { createdAt: world.now }));
const stateAfter = (world: World, ms: number) => world.wait(ms).entries[0]?.state;

/** A watched cluster that was scaled to zero, and is now scaled up again. */
const scaledUp = (stoppedMs: number) => {
  const { world, pods, set } = playThree();
  world.look();
  world.put(setObject('db', { replicas: 0 }));
  world.remove(...pods);
  assert.equal(stateAfter(world, stoppedMs), 'stopped');
  world.trial = REFUSED;
  assert.equal(world.put(set).entries[0]?.state, 'creating');
  return world;
};

for (const stoppedMs of [MINUTE, 100 * WITHIN_MS]) {
  const after = `after ${stoppedMs / MINUTE} min at zero`;

  test(`a cluster that comes back ${after} is watched once it works`, () => {
    const world = scaledUp(stoppedMs);
    world.put(...newPods(world).map((pod) => crashed(pod, 'Error', 1, 2)));
    assert.equal(stateAfter(world, MINUTE), 'creating');
    world.put(...newPods(world));
    assert.equal(stateAfter(world, MINUTE), 'creating');
    world.trial = READ;
    assert.equal(world.entry().state, 'watched');
  });

  test(`a cluster that doesn’t come back ${after} is watched when its time is over`, () => {
    for (const podsOf of [
      () => [], // a quota forbids them
      newPods, // they are ready, but refuse connections
      (world: World) => newPods(world).map((pod) => crashed(pod, 'Error', 1)),
    ]) {
      const world = scaledUp(stoppedMs);
      for (let minute = 1; minute < WITHIN_MS / MINUTE; minute += 1) {
        world.put(...podsOf(world));
        assert.equal(stateAfter(world, MINUTE), 'creating');
      }
      assert.deepEqual([stateAfter(world, MINUTE), world.entry().config.members.length], ['watched', 3]);
    }
  });
}

test('pods that keep crashing, or a login that is refused, end the wait at once', () => {
  const crashing = scaledUp(MINUTE);
  crashing.put(...newPods(crashing).map((pod) => crashed(pod, 'Error', 1, 3)));
  assert.equal(crashing.entry().state, 'watched');
  const denying = scaledUp(MINUTE);
  denying.trial = DENIED;
  denying.put(...newPods(denying));
  assert.equal(stateAfter(denying, MINUTE), 'watched');
});

test('a cluster at zero keeps no address, needs no attention, and goes with its owner', () => {
  const { world, pods, set } = playThree();
  world.look();
  world.put(setObject('db', { replicas: 0 }));
  world.remove(...pods);
  const inventory = world.wait(WITHIN_MS);
  assert.doesNotMatch(JSON.stringify(inventory.platform), /10\.0\.0\./);
  assert.equal(isUnsettled(inventory, world.now), false);
  assert.equal(world.put(setObject('db', { replicas: 1 })).entries[0]?.config.members.length, 1);
  assert.deepEqual(world.remove(set).entries, []);
});

test('a new cluster whose pods are replaced again and again has a limited time', () => {
  const { world } = playThree({ createdAt: T0 });
  world.trial = REFUSED;
  const states = Array.from({ length: WITHIN_MS / MINUTE }, () => {
    world.put(...newPods(world).map((pod) => crashed(pod, 'Error', 1)));
    return stateAfter(world, MINUTE);
  });
  assert.deepEqual([states.at(-2), states.at(-1)], ['creating', 'failing']);
});

for (const [trial, state] of [
  [DENIED, 'needs-login'],
  [REFUSED, 'unreadable'],
] as const) {
  test(`a cluster in the state ${state} is monitored while it has no ready pod`, () => {
    const { world, pods } = playThree();
    world.trial = trial;
    world.look();
    world.put(...pods.map((pod) => crashed(pod, 'Error', 1)));
    assert.deepEqual([stateAfter(world, MINUTE / 2), stateAfter(world, MINUTE / 2)], [state, 'failing']);
    world.put(...newPods(world));
    assert.equal(stateAfter(world, MINUTE), state);
  });

  test(`a cluster in the state ${state} may be without pods for as long as a planned stop`, () => {
    const { world, pods } = playThree();
    world.trial = trial;
    world.look();
    world.remove(...pods);
    assert.deepEqual([stateAfter(world, WITHIN_MS - 1), stateAfter(world, 1)], [state, 'failing']);
  });
}

test('a cluster that the file names is watched even if it can’t be read', () => {
  const { world } = playThree({}, 'clusters: [{ name: shop.db, system: etcd }]');
  world.trial = DENIED;
  assert.equal(world.entry().state, 'watched');
});

test('a watched cluster stays when its pods lose their labels or their port', () => {
  const { world, set } = playThree();
  world.look();
  world.put(...[0, 1, 2].map((i) => podObject(`db-${i}`, { labels: { app: 'renamed' } })));
  assert.deepEqual([world.states(), world.entry().config.members.length], [{ 'shop.db': 'watched' }, 3]);
  world.put(setObject('db', { annotations: { 'quorate/port': 'missing' } }));
  assert.deepEqual(world.states(), { 'shop.db': 'watched' });
  world.put(set);
  assert.deepEqual(world.put(setObject('db', { annotations: { 'quorate/ignore': 'true' } })).entries, []);
});

test('a cluster outlasts its owner while all pods run, and goes when the first one ends', () => {
  const { world, set, pods } = playThree();
  world.look();
  world.remove(set);
  assert.deepEqual(world.states(), { 'shop.db': 'watched' });
  assert.deepEqual(world.put(ending(pods[0])).entries, []);
  assert.deepEqual(world.remove(pods[0]).entries, []);
});
