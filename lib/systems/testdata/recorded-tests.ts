import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';

import type { Moment } from '#lib/detection/service/testdata/replay.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import type { System } from '../system.ts';

import { assertCharts } from './charts.ts';
import { ledIn, readRecording, replayRecording } from './recording.ts';
import type { Recording } from './recording.ts';

/** How long Quorate may show what was true before: a poll, a slow response, and an evaluation. */
const BEHIND_MS = 2500;
/** On a busy machine, members needed up to three seconds to say who leads. They may have responded to Quorate before. */
const AHEAD_MS = 3000;

/**
 * What Quorate shows wouldn't have been true at any time shortly before; null: everything was. A frozen leader counts until
 * another is elected, since its followers go on following it.
 */
const wrongAt = ({ tMs, cluster, nodes }: Moment, recording: Recording): string | null => {
  const { leader, level, sentence } = cluster.status;
  const led = ledIn(recording, tMs - BEHIND_MS, tMs + AHEAD_MS);
  const last = ledIn(recording, -Infinity, tMs).findLast((each) => each !== null);
  const isFrozen = leader?.node === last && nodes.get(last ?? '')?.status.state !== 'down';
  if (leader?.state === 'one' && !led.includes(leader.node) && !isFrozen)
    return `at ${tMs}: ${leader.node} leads, but the members said ${led.join(', ')}`;
  return level === 'lost' && !led.includes(null)
    ? `at ${tMs}: “${sentence.code}”, but ${led.join(', ')} led`
    : null;
};

const eventAt = ({ events }: Recording, i: number): Ms => events[i]?.tMs ?? assert.fail();

/** Replays what members of a real cluster responded under faults, and compares what Quorate shows with what was true. */
export const testRecordings = (system: System, folder: string, unrecordedCharts: readonly string[] = []): void => {
  void describe(`${system.name} under faults`, () => {
    const play = (scenario: string) => {
      const recording = readRecording(path.join(folder, `${scenario}.json`));
      const moments = replayRecording(system, recording);
      const shown = moments.filter(({ tMs }) => tMs > -2000);
      const wrong = shown.map((moment) => wrongAt(moment, recording)).filter((text) => text !== null);
      assert.deepEqual(wrong.slice(0, 3), [], `${wrong.length} of ${shown.length} moments are wrong`);
      if (recording.events.length > 2) assert.equal(moments.at(-1)?.cluster.status.level, 'healthy', 'at the end');
      const [before] = ledIn(recording, -1, 0);
      return { recording, shown, before: before ?? null };
    };
    /** The leaders that were shown between the fault and its end. */
    const leadersDuring = ({ recording, shown }: ReturnType<typeof play>): Set<string | null> =>
      new Set(
        shown
          .filter(({ tMs }) => tMs > 0 && tMs < eventAt(recording, 1))
          .map(({ cluster }) => (cluster.status.leader?.state === 'one' ? cluster.status.leader.node : null)),
      );

    void test('a healthy cluster is healthy all the time', () => {
      const { shown, before } = play('healthy');
      // The health of Elasticsearch's shards wasn't recorded.
      if (!unrecordedCharts.includes('chart.health')) assertStoppable(shown);
      assertCharts(shown, unrecordedCharts);
      assert.deepEqual(new Set(shown.map(({ cluster }) => cluster.status.level)), new Set(['healthy']));
      assert.deepEqual(new Set(shown.map(({ cluster }) => cluster.status.leader?.node)), new Set([before]));
    });

    for (const [scenario, title] of [
      ['leader-kill', 'a killed leader is down, and the next one is shown'],
      ['leader-stop', 'a frozen leader is replaced'],
      ['partition', 'a leader that is cut off from the others is replaced, although it responds'],
    ] as const)
      void test(title, { skip: !existsSync(path.join(folder, `${scenario}.json`)) && `not recorded for ${system.id}` }, () => {
        const played = play(scenario);
        const [next] = ledIn(played.recording, eventAt(played.recording, 1), eventAt(played.recording, 1));
        assert.ok(leadersDuring(played).has(next ?? assert.fail('another led')));
        const { nodes } = played.shown.findLast(({ tMs }) => tMs < eventAt(played.recording, 1)) ?? assert.fail();
        const { stops } = played.shown.findLast((each) => each.stops !== null && each.tMs < eventAt(played.recording, 1)) ?? {};
        assert.deepEqual(stops?.allowed.filter((node) => node !== played.before), [], 'no other member may stop');
        const state = nodes.get(played.before ?? '')?.status.state;
        assert.equal(state === 'up', scenario === 'partition', state);
      });

    // Some keep serving without a leader.
    const lost = system.leadership === 'controllers' ? 'at-risk' : 'lost';
    void test(`without a majority, no leader is shown, and the cluster is ${lost}`, () => {
      const played = play('quorum-lost');
      const { cluster } =
        played.shown.findLast(({ tMs }) => tMs < eventAt(played.recording, 1)) ?? assert.fail();
      assert.deepEqual([cluster.status.level, cluster.status.leader?.node], [lost, null]);
    });
  });
};
