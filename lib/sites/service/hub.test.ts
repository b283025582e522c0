import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { openReporterTokens } from '#lib/accounts/reporter-tokens.ts';
import { openObjects } from '#lib/storage/objects.ts';

import { rated } from '../ranking.ts';
import type { Report } from '../report.ts';
import { summaryOf } from '../testdata/summaries.ts';
import { openHub } from './hub.ts';

/** A hub with the site `edge`, in virtual time. */
const setUp = async (t: TestContext) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-hub-'));
  const world = { ms: 0, isActive: true, isInterim: false };
  const clock = { wall: () => 1e12 + world.ms, mono: () => world.ms };
  const open = async () => {
    const objects = await openObjects(folder);
    const tokens = openReporterTokens(objects, clock.wall);
    return {
      objects,
      tokens,
      hub: openHub({
        objects,
        tokens,
        clock,
        isActive: () => world.isActive,
        isInterim: () => world.isInterim,
      }),
    };
  };
  let running = await open();
  t.after(() => running.objects.flush().then(() => rmSync(folder, { recursive: true })));
  await running.tokens.create('site', 'edge', { createdBy: 'me' });
  let sequence = 0;
  const site = () => rated(running.hub.get('edge'));
  return {
    world,
    site,
    tokens: () => running.tokens,
    report: (given: Partial<Report> = {}, name = 'edge'): boolean =>
      running.hub.hear(name, {
        instance: 'a',
        sequence: (sequence += 1),
        digest: 'd',
        summary: summaryOf(),
        ...given,
      }).needsSummary,
    after: (seconds: number): string => {
      running.hub.review();
      for (let i = 0; i < seconds; i += 1) {
        world.ms += 1000;
        running.hub.review();
      }
      const { state, level, isOverdue } = site();
      return `${state} ${level}${isOverdue ? ' alerts' : ''}`;
    },
    restart: async (): Promise<void> => {
      await running.objects.flush();
      world.ms += 3_600_000;
      running = await open();
    },
  };
};

test('a silent site is unknown with all its nodes, then alerts, also after a restart of the hub', async (t) => {
  const { report, after, restart, site } = await setUp(t);
  report();
  assert.deepEqual(
    [after(9), after(1), after(20)],
    ['current healthy', 'silent unknown', 'silent unknown alerts'],
  );
  assert.deepEqual([site().counts.nodes.up, site().counts.nodes.unknown], [0, 1000]);
  await restart();
  assert.deepEqual(
    [after(0), site().ageMs, site().url],
    ['silent unknown alerts', 3_630_000, 'https://edge.example'],
  );
  assert.deepEqual([report({ summary: undefined }), after(0)], [true, 'silent unknown alerts']);
  assert.deepEqual([report(), after(0)], [false, 'current healthy']);
});

test('the time in which the hub was stopped, a standby or frozen makes a site unknown, but doesn’t alert', async (t) => {
  const { report, after, restart, world } = await setUp(t);
  report();
  after(1);
  await restart();
  assert.deepEqual([after(29), after(1)], ['awaited unknown', 'silent unknown alerts']);
  report();
  after(1);
  world.isActive = false;
  after(100);
  world.isActive = true;
  assert.deepEqual([after(29), after(1)], ['awaited unknown', 'silent unknown alerts']);
  report();
  world.ms += 600_000;
  assert.deepEqual([after(20), after(10)], ['silent unknown', 'silent unknown alerts']);
});

test('an interim replica alerts only about the sites that have reported to it', async (t) => {
  const { report, after, restart, world } = await setUp(t);
  report();
  after(1);
  await restart();
  world.isInterim = true;
  assert.equal(after(100), 'awaited unknown');
  report();
  assert.equal(after(45), 'silent unknown alerts');
});

test('a hub that is still taking its sites back after a start doesn’t alert about the rest', async (t) => {
  const { report, after, restart, tokens } = await setUp(t);
  for (const name of 'abcdef') await tokens().create('site', name, { createdBy: 'me' });
  for (const name of ['edge', ...'abcdef']) report({}, name);
  after(1);
  await restart();
  for (const name of 'abcdef') {
    report({}, name);
    assert.equal(after(10), 'awaited unknown');
  }
  report({}, 'a');
  assert.equal(after(30), 'silent unknown alerts');
});

test('a site that never reports alerts, and one that is added again starts anew', async (t) => {
  const { report, after, tokens } = await setUp(t);
  assert.deepEqual([after(599), after(1)], ['new unknown', 'new unknown alerts']);
  report();
  after(1);
  await tokens().revoke('site', 'edge');
  await tokens().create('site', 'edge', { createdBy: 'me' });
  assert.equal(after(0), 'new unknown');
});

test('reports without a state don’t keep a site green', async (t) => {
  const { report, after } = await setUp(t);
  report();
  for (let i = 0; i < 10; i += 1) {
    after(3);
    report({ digest: null, summary: undefined });
  }
  assert.equal(after(0), 'stalled unknown alerts');
});

test('a late report doesn’t replace a newer one', async (t) => {
  const { report, after } = await setUp(t);
  report({ sequence: 9, digest: 'e', summary: summaryOf({ down: 2 }) });
  report({ sequence: 8 });
  assert.equal(after(0), 'current lost');
});

for (const [what, instances, isNoticed] of [
  ['a takeover with a late report of the old leader', 'aababbb', false],
  ['restarts', 'abcdefghijkl', false],
  ['two instances', 'ababa', true],
  ['thirty copies of one image', 'abcdefghijklmnopqrstuvwxyz0123'.repeat(2), true],
] as const)
  test(`${what}: the token ${isNoticed ? 'is' : 'isn’t'} taken for shared`, async (t) => {
    const { report, after } = await setUp(t);
    for (const instance of instances) report({ instance });
    assert.equal(after(1), isNoticed ? 'duplicated unknown' : 'current healthy');
    after(30);
    report();
    assert.equal(after(0), 'current healthy');
  });

test('in any order of events, a site is green only on a recent report, and alerts only without one', async (t) => {
  const { report, after, world } = await setUp(t);
  let [seed, reportedAt] = [7, 0];
  const below = (bound: number): number => (seed = (seed * 48_271) % 2_147_483_647) % bound;
  report();
  for (let i = 0; i < 1000; i += 1) {
    const event = below(5);
    if (event === 0 && !report()) reportedAt = world.ms;
    if (event === 1) report({ digest: null, summary: undefined });
    if (event === 2) report({ digest: 'other', summary: undefined });
    if (event === 3) world.ms += below(20_000);
    const shown = after(below(8));
    assert.equal(shown.includes('healthy'), world.ms - reportedAt < 10_000);
    assert.ok(!shown.includes('alerts') || world.ms - reportedAt >= 30_000);
  }
});
