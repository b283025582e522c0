import assert from 'node:assert/strict';
import path from 'node:path';
import { describe, test } from 'node:test';

import type { Moment } from '#lib/detection/service/testdata/replay.ts';

import { assertCharts } from '../testdata/charts.ts';
import { fieldsIn, readRecording, replayRecording } from '../testdata/recording.ts';

import { alertmanager } from './alertmanager.ts';

const play = (scenario: string): readonly Moment[] =>
  replayRecording(
    alertmanager,
    readRecording(path.join(import.meta.dirname, `testdata/${scenario}.json`)),
  ).filter(({ tMs }) => tMs >= -2000);
const linksOf = ({ cluster }: Moment): readonly string[] =>
  cluster.status.brokenLinks.map(({ from, to }) => `${from} ${to}`);

void describe('Alertmanager', () => {
  void test('a killed member is down until it starts again under another name', () => {
    const moments = play('kill');
    assertCharts(moments);
    const during = moments.filter(({ tMs }) => tMs > 1000 && tMs < 20_000);
    assert.ok(during.every(({ nodes }) => nodes.get('n2')?.status.state === 'down'));
    assert.ok(
      moments.every((moment) => linksOf(moment).length === 0),
      'nobody is cut off',
    );
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('members that lost each other are up, but disconnected: each notifies on its own', () => {
    const moments = play('partition');
    const during = moments.filter(({ tMs }) => tMs > 12_000 && tMs < 26_000);
    for (const moment of during) {
      assert.deepEqual(linksOf(moment), ['n1 n2', 'n1 n3', 'n2 n1', 'n3 n1']);
      const { level, sentence, why } = moment.cluster.status;
      assert.deepEqual([level, sentence.code, why?.code], ['degraded', 'verdict.nodes-up', 'why.links']);
    }
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('one without a cluster says so', () => {
    const { denial } = fieldsIn(alertmanager, 'status', {
      cluster: { peers: [], status: 'disabled' },
      uptime: '2026-01-01T00:00:00.000Z',
    });
    assert.equal(denial, 'it isn’t in a cluster');
  });
});
