import assert from 'node:assert/strict';
import { test } from 'node:test';

import { falseOutages, firstCritical, gapsIn } from './outcome.ts';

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
