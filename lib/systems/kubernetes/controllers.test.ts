import assert from 'node:assert/strict';
import path from 'node:path';
import { describe, test } from 'node:test';

import type { Moment } from '#lib/detection/service/testdata/replay.ts';

import { assertCharts } from '../testdata/charts.ts';
import { fieldsIn, ledIn, readRecording, replayRecording } from '../testdata/recording.ts';
import { simulate } from '../testdata/simulate.ts';

import { kubernetesControllers } from './controllers.ts';

/** What three schedulers responded, one of which held the lease. */
const play = (scenario: string) => {
  const recording = readRecording(path.join(import.meta.dirname, `testdata/${scenario}.json`));
  const moments = replayRecording(kubernetesControllers, recording).filter(({ tMs }) => tMs > -2000);
  const [, end = { tMs: Infinity }] = recording.events;
  const during = moments.filter(({ tMs }) => tMs > 0 && tMs < end.tMs);
  const [before = null] = ledIn(recording, -1, 0);
  const next = ledIn(recording, 0, end.tMs).find((each) => each !== null && each !== before);
  return { moments, during, before, next };
};
const activeIn = (moments: readonly Moment[]): Set<string | null | undefined> =>
  new Set(moments.map(({ cluster }) => cluster.status.leader?.node));

void test('an operator is healthy although its metrics port has no /healthz', () => {
  const moments = simulate(kubernetesControllers, {
    port: 8080,
    members: 2,
    endMs: 0,
    respond: (member, target) => {
      assert.ok(target.kind === 'http');
      if (target.url.endsWith('/metrics'))
        return { body: `leader_election_master_status{name="a"} ${Number(member === 'n1')}\n` };
      return { status: 404, outcome: target.status.includes(404) ? 'ok' : 'http-status' };
    },
  });
  const { level, quorum } = moments.at(-1)?.cluster.status ?? assert.fail();
  assert.deepEqual([level, quorum?.margin.pessimistic], ['healthy', 1]);
});

void describe('Kubernetes controllers', () => {
  void test('the holder of the lease is active, and the others stand by', () => {
    const { moments, before } = play('healthy');
    assertCharts(moments);
    assert.deepEqual(activeIn(moments), new Set([before]));
    const [{ cluster }] = moments as [Moment];
    assert.deepEqual(cluster.status.sentence, {
      code: 'verdict.healthy',
      params: { rule: 'lease', name: 'replayed', margin: 2 },
    });
    assert.deepEqual(cluster.status.members.map(({ nativeRole }) => nativeRole).toSorted(), [
      'active',
      'standby',
      'standby',
    ]);
  });

  for (const [scenario, title] of [
    ['leader-kill', 'after the active instance was killed, none is active until another takes the lease'],
    ['leader-stop', 'a frozen instance loses its lease, and doesn’t count when it goes on'],
  ] as const)
    void test(title, () => {
      const { during, moments, next } = play(scenario);
      assert.ok(next !== undefined);
      assert.deepEqual(activeIn(during.filter(({ tMs }) => tMs > 3000)), new Set([null, next]));
      assert.equal(moments.at(-1)?.cluster.status.leader?.node, next);
    });

  void test('one instance is enough', () => {
    const { during, before } = play('quorum-lost');
    const late = during.filter(({ tMs }) => tMs > 5000);
    assert.deepEqual(activeIn(late), new Set([before]));
    assert.deepEqual(new Set(late.map(({ cluster }) => cluster.status.level)), new Set(['at-risk']));
  });

  void test('an instance that holds one of several leases is active', () => {
    const status = (name: string, value: number): string =>
      `leader_election_master_status{name="${name}"} ${value}`;
    const roleOf = (...lines: readonly string[]) =>
      fieldsIn(kubernetesControllers, 'metrics', `${lines.join('\n')}\n`).role;
    assert.equal(roleOf(status('a', 0), status('b', 1)), 'leader');
    assert.equal(roleOf(status('a', 0), status('b', 0)), 'follower');
    assert.equal(roleOf('up 1'), null, 'without elections');
  });
});
