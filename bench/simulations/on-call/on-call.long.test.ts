import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { drawCalendar, endOf, startOf, withoutCalm } from './calendar.ts';
import type { Effect, Episode } from './calendar.ts';
import { CHECKS, CLUSTERS, CONFIG } from './company.ts';
import { judge } from './judge.ts';
import type { Message } from './judge.ts';
import { run } from './run.ts';

const hit = (name: string, at: Ms, effect: Effect, lengthMs: Ms): Episode => ({
  kind: `${name} ${effect}`,
  at,
  outageMs: lengthMs >= 30_000 ? lengthMs : 0,
  subjects: [name],
  faults: [
    { address: CHECKS.find((check) => check.name === name)?.address ?? '', effect, afterMs: 0, lengthMs },
  ],
});

const ofMembers = (name: string, at: Ms, outageMs: Ms, spans: readonly (readonly [Ms, Ms])[]): Episode => ({
  kind: name,
  at,
  outageMs,
  subjects: [name],
  faults: spans.map(([afterMs, lengthMs], i) => ({
    address: CLUSTERS.find((cluster) => cluster.name === name)?.members[i]?.address ?? '',
    effect: 'dead',
    afterMs,
    lengthMs,
  })),
});

test('the longest deploys and restarts send nothing, and the shortest outages ring in time and end once', async () => {
  const episodes = [
    hit('service-01', 60_000, 502, 15_000),
    hit('service-02', 70_500, 'dead', 15_000),
    hit('site-01', 81_000, 502, 15_000),
    hit('branch-01', 90_000, 'lost', 1000),
    ofMembers('billing', 100_000, 0, [
      [0, 30_000],
      [35_000, 30_000],
      [70_000, 30_000],
    ]),
    // Just after a check, so that nothing is asked for nine seconds.
    hit('site-02', 121_100, 'frozen', 30_000),
    hit('service-03', 170_000, 503, 30_000),
    ofMembers('payroll', 220_000, 30_000, [
      [0, 30_000],
      [0, 30_000],
    ]),
  ];
  const isUsed = ({ name }: { name: string }): boolean =>
    episodes.some(({ subjects }) => subjects.includes(name));
  const file = { heartbeats: CONFIG.heartbeats.filter(isUsed), clusters: CONFIG.clusters.filter(isUsed) };

  for (const messages of Object.values(await run({ seed: 1, part: { file, episodes } }))) {
    const { counts, misses } = judge([{ episodes, messages }]);
    assert.deepEqual(misses, []);
    assert.deepEqual([counts.inTime, counts.harmlessOthers], [3, 0]);
  }
});

test('a night that Quorate resumes for rings if the backup is new, and only then', async () => {
  const kindsAfter = async (historyDays: number): Promise<string[]> =>
    (await run({ seed: 1, part: { nights: 1, historyDays } })).Slack.map(({ kind }) => kind);
  assert.deepEqual(await Promise.all([0, 3].map(kindsAfter)), [['ring', 'end'], []]);
});

test('cutting the calm keeps the episodes, and which of them overlap', () => {
  const calendar = drawCalendar(30, 1);
  const played = withoutCalm(calendar);
  const overlapsIn = (episodes: readonly Episode[]): number[] =>
    episodes.map(
      (one) => episodes.filter((other) => startOf(other) < endOf(one) && startOf(one) < endOf(other)).length,
    );
  assert.equal(new Set(calendar.filter(({ outageMs }) => outageMs > 0).map(({ kind }) => kind)).size, 12);
  assert.deepEqual(
    played.map(({ faults }) => faults),
    calendar.map(({ faults }) => faults),
  );
  assert.deepEqual(overlapsIn(played), overlapsIn(calendar));
});

test('the judge objects to a harmless, late, second or missing ring, and to an early, second or missing end', () => {
  const episodes = [hit('site-01', 0, 'dead', 60_000)];
  const missesOf = (...told: (readonly [seconds: number, Message['kind'], text?: string])[]): number =>
    judge([
      { episodes, messages: told.map(([at, kind, text = 'site-01']) => ({ at: 1000 * at, kind, text })) },
    ]).misses.length;
  assert.equal(missesOf([30, 'ring'], [65, 'end']), 0);
  assert.equal(missesOf([30, 'ring'], [40, 'ring', 'site-02'], [65, 'end']), 1);
  assert.equal(missesOf([31, 'ring'], [65, 'end']), 1);
  assert.equal(missesOf([20, 'ring'], [40, 'ring'], [65, 'end']), 1);
  assert.equal(missesOf([20, 'other'], [65, 'end']), 1);
  assert.equal(missesOf([20, 'ring'], [55, 'end']), 1);
  assert.equal(missesOf([20, 'ring'], [65, 'end'], [75, 'end']), 1);
  assert.equal(missesOf([20, 'ring']), 1);
});
