import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';

import { reportIfDue } from './client-report.ts';

const attemptAt = (port: number, at: number): Parameters<typeof reportIfDue>[0] => ({
  target: {
    kind: 'client',
    system: 'patroni',
    host: '127.0.0.1',
    port,
    others: [],
    isTls: false,
    access: OPEN_ACCESS,
    write: null,
    fallback: null,
  },
  clock: { wall: () => 0, mono: () => at },
});

test('a report that hangs is given up before the read would be late', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const result = reportIfDue(attemptAt(1, 300), 0, () => new Promise(() => undefined));
  t.mock.timers.tick(1500);
  assert.deepEqual(await result, {});
});

test('a read that was slow leaves the report to the next one', async () => {
  const report = { limits: [] };
  assert.deepEqual(await reportIfDue(attemptAt(2, 1500), 0, async () => report), {});
  assert.deepEqual(await reportIfDue(attemptAt(2, 10_000), 10_000, async () => report), { reported: report });
});
