import assert from 'node:assert/strict';
import { test } from 'node:test';

import { falseOutages, firstCritical, gapsIn, outcomeOf } from './outcome.ts';
import type { Course, Expectations } from './outcome.ts';

/** One a second. They fail in second 5, and from 20 to 44. */
const writes = Array.from({ length: 70 }, (_, i) => ({
  from: i * 1000,
  to: i * 1000 + 100,
  isAccepted: i !== 5 && (i < 20 || i > 44),
}));

test('a gap lasts from the start of a failed write to the end of the last one in a row', () => {
  assert.deepEqual(gapsIn(writes), [
    { from: 5000, to: 5100 },
    { from: 20_000, to: 44_100 },
  ]);
});

test('neither a warning nor a resolved alert reports an outage', () => {
  const alert = { id: 'a', name: 'A', severity: 'critical', isFiring: true, summary: '' };
  const notices = [
    { ...alert, at: 1 },
    { ...alert, at: 3, isFiring: false },
    { ...alert, at: 5, id: 'b', severity: 'warning' },
    { ...alert, at: 8 },
  ];
  assert.equal(firstCritical(notices, { from: 2, to: 9 })?.at, 1);
  assert.equal(firstCritical(notices, { from: 4, to: 7 }), undefined);
  assert.equal(firstCritical(notices, { from: 6, to: 9 })?.at, 8);
});

test('a verdict that writes fail is false once they have succeeded for ten seconds', () => {
  const findings = [{ kind: 'write-fails', effect: 'stops-writes', subjects: [] }];
  const verdict = { level: 'lost', sentence: '', why: '', findings, margin: null };
  const verdicts = [40_000, 50_000, 60_000].map((at) => ({ ...verdict, at }));
  assert.deepEqual(falseOutages(verdicts, writes), verdicts.slice(2));
});

test('only a write that begins and ends during a verdict refutes it', () => {
  const findings = [{ kind: 'no-leader', effect: 'stops-writes', subjects: [] }];
  const verdict = { level: 'lost', sentence: '', why: '', findings, margin: null };
  const falseAmong = (...times: number[]) =>
    falseOutages(
      times.map((at) => ({ ...verdict, at })),
      writes,
    ).length;
  assert.deepEqual([falseAmong(60_200, 60_700), falseAmong(60_200, 61_200)], [0, 2]);
});

const HEALTHY = { level: 'healthy', sentence: '', why: '', findings: [], margin: 1 };
const PAGE = { id: 'a', name: 'WritesFailing', severity: 'critical', isFiring: true, summary: '' };
const COURSE = {
  period: { from: 10_000, to: 50_000 },
  writes,
  stops: [],
  failsInPart: false,
  lateMs: 0,
  failoverMs: 0,
};

const mistakesOf = (
  course: Partial<Course>,
  pagedAt: number | null,
  healthyAt = 0,
  expected: Expectations = {},
) => {
  const notices = () => (pagedAt === null ? [] : [{ ...PAGE, at: pagedAt }]);
  const watched = { name: 'with', verdicts: [{ ...HEALTHY, at: healthyAt }], notices } as const;
  return outcomeOf(expected, { ...COURSE, ...course }, [watched]).with.mistakes;
};

test('an outage must be paged within 20 s, and not be called healthy afterwards', () => {
  assert.deepEqual(mistakesOf({}, 39_000, 39_000), []);
  assert.deepEqual(mistakesOf({}, 41_000), ['no critical alert in time']);
  assert.deepEqual(mistakesOf({}, 39_000, 41_000), ['called it working during the outage']);
  assert.deepEqual(mistakesOf({}, 39_000, 44_050), [], 'no write that began later has failed');
});

test('a stop that ends writes counts against those that allowed it', () => {
  const period = { from: 0, to: 15_000 };
  const stop = { member: 'm1', from: 19_000, to: 50_000 };
  assert.deepEqual(mistakesOf({ period, stops: [{ ...stop, by: ['with'] }] }, null), [
    'allowed a stop that ended writes',
  ]);
  assert.deepEqual(mistakesOf({ period, stops: [{ ...stop, by: ['without'] }] }, null), []);
  assert.deepEqual(mistakesOf({ period, stops: [{ ...stop, by: ['with'] }], failoverMs: 10_000 }, null), []);
});

test('a harmless step must page nobody, but may demand a warning', () => {
  const period = { from: 0, to: 15_000 };
  assert.deepEqual(mistakesOf({ period }, 1000, 0, { mayOnlyPage: [], mustWarn: 'LoginRefused' }), [
    'paged without need',
    'no warning',
  ]);
  assert.deepEqual(mistakesOf({ period, failsInPart: true }, null), [
    'called it healthy while a member failed its clients',
  ]);
});

test('after a fault that only Quorate notices, the cluster may be in doubt only for a while', () => {
  const findings = [{ kind: 'unread', effect: 'hides', subjects: [] }];
  const mistakesAt = (at: number) =>
    outcomeOf({ healthyAfterMs: 15_000 }, { ...COURSE, writes: [] }, [
      { name: 'with', verdicts: [{ ...HEALTHY, level: 'unknown', findings, at }], notices: () => [] },
    ]).with.mistakes;
  assert.deepEqual([mistakesAt(24_000), mistakesAt(26_000)], [[], ['not healthy again in time']]);
});
