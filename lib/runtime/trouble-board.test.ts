import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { TroubleBoard } from './trouble-board.ts';

const setUp = (t: TestContext) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'troubles-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const clock = { now: 0, wall: () => clock.now, mono: () => clock.now };
  return { clock, start: () => new TroubleBoard(folder, clock) };
};

test('a trouble lasts while it is reported, even if dismissed, and is shown again when it comes back', (t) => {
  const { clock, start } = setUp(t);
  const board = start();
  const reportAt = (at: number) => {
    clock.now = at;
    board.add({ kind: 'limit', subject: 'series', reason: `at ${at}`, lastsMs: 100 });
    return board.list().map(({ reason, isDismissed }) => [reason, isDismissed]);
  };
  reportAt(0);
  board.dismiss(board.list()[0]?.id ?? '');
  assert.deepEqual([reportAt(90), reportAt(180)], [[['at 0', true]], [['at 0', true]]]);
  clock.now = 281;
  assert.deepEqual(board.list(), []);
  assert.deepEqual(reportAt(300), [['at 300', false]]);
});

test('damage is remembered across restarts until it is dismissed', (t) => {
  const { clock, start } = setUp(t);
  const first = start();
  first.add({ kind: 'damage', subject: 'a.db', reason: 'cut', lastsMs: null });
  first.add({ kind: 'limit', subject: 'series', reason: 'many', lastsMs: 100 });
  first.save();
  clock.now = 1e9;
  const second = start();
  assert.deepEqual(
    second.list().map(({ subject, since }) => [subject, since]),
    [['a.db', 0]],
  );
  second.dismiss(second.list()[0]?.id ?? '');
  second.save();
  assert.deepEqual(start().list(), []);
});
