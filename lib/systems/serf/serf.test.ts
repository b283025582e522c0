import assert from 'node:assert/strict';
import path from 'node:path';
import { describe, test } from 'node:test';

import type { Moment } from '#lib/detection/service/testdata/replay.ts';

import { assertCharts } from '../testdata/charts.ts';
import { readRecording, replayRecording } from '../testdata/recording.ts';

import { serf } from './serf.ts';

const play = (scenario: string): readonly Moment[] =>
  replayRecording(serf, readRecording(path.join(import.meta.dirname, `testdata/${scenario}.json`))).filter(
    ({ tMs }) => tMs >= -1000,
  );
const between = (moments: readonly Moment[], from: number, to: number): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs > from && tMs < to);
const levelsOf = (moments: readonly Moment[]): string[] => [
  ...new Set(moments.map(({ cluster }) => cluster.status.level)),
];
const statesOf = (moments: readonly Moment[], node: string): (string | undefined)[] => [
  ...new Set(moments.map(({ nodes }) => nodes.get(node)?.status.state)),
];

/** What the agents listed is recorded where it changed. */
void describe('Serf', () => {
  void test('a member that leaves doesn’t count as missing, and is no longer monitored', () => {
    const moments = play('graceful-leave');
    assertCharts(moments);
    assert.deepEqual(levelsOf(moments), ['healthy']);
    assert.deepEqual(statesOf(moments, 'serf2'), ['up', undefined]);
    assert.equal(moments.at(-1)?.cluster.status.members.length, 4);
  });

  void test('a killed member is down until it is back', () => {
    const moments = play('member-kill');
    assert.deepEqual(statesOf(between(moments, 1500, 10_900), 'serf3'), ['down']);
    assert.deepEqual(levelsOf(between(moments, 1500, 10_900)), ['degraded']);
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('a frozen member is suspect or down, and nobody is cut off once it thaws', () => {
    const moments = play('member-stop');
    assert.equal(statesOf(between(moments, 6000, 12_000), 'serf4').includes('up'), false);
    const thawed = between(moments, 6000, Infinity).filter(
      ({ nodes }) => nodes.get('serf4')?.status.state === 'up',
    );
    assert.deepEqual(levelsOf(thawed), ['healthy']);
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('members that lose each other are up, but disconnected', () => {
    const moments = play('partition');
    assert.ok(moments.every(({ nodes }) => [...nodes.values()].every(({ status }) => status.state === 'up')));
    const { status } = between(moments, 25_000, 25_900).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.why?.code], ['degraded', 'why.links']);
    assert.deepEqual(
      status.brokenLinks.map(({ from, to }) => `${from} ${to}`),
      ['serf1', 'serf2'].flatMap((from) => ['serf3', 'serf4', 'serf5'].map((to) => `${from} ${to}`)),
      'the larger side has noticed both',
    );
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('a third of the messages to one member is lost, which others make up for', () => {
    assert.deepEqual(levelsOf(play('oneway-loss')), ['healthy']);
  });
});
