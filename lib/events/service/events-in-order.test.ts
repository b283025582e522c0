import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import type { EventKind, NewEvent } from '#lib/model/event.ts';
import { DAY_MS } from '#lib/model/time.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import { eventsInOrder } from './events-in-order.ts';

const NOW = 1000 * DAY_MS;

/** A log in which node `a` went down, and Quorate then started at another time. */
const logWith = async (t: TestContext, downAt: number, startedAt: number) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-set-back-'));
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  t.after(async () => {
    await Promise.all([writer.close(), reader.close()]);
    rmSync(folder, { recursive: true });
  });
  const event = (kind: EventKind, at: number, node: string | null): NewEvent => ({
    ...{ kind, at, node, key: kind, severity: 'info', cluster: null, monitor: 'm', actor: null },
    ...{ title: { code: 'x', params: {} }, detail: { lastAliveAt: downAt } },
  });
  await writer.appendEvents([event('node.down', downAt, 'a'), event('monitor.started', startedAt, null)]);
  return async (to: number, now: number) =>
    (await eventsInOrder(reader, () => now)('0', to)).find(({ kind }) => kind === 'node.down')?.at;
};

test('an event from a clock that was ahead counts from the start with the right one, also once its time has come', async (t) => {
  const downAt = await logWith(t, NOW + 7_200_000, NOW);
  assert.deepEqual([await downAt(NOW + 1, NOW + 1), await downAt(NOW + DAY_MS, NOW + DAY_MS)], [NOW, NOW]);
  assert.equal(await downAt(NOW - 1, NOW + 1), undefined);
  assert.equal(await (await logWith(t, NOW + 365 * DAY_MS, NOW))(NOW + 1, NOW + 1), NOW);
});

test('a start with a clock that was years behind moves no earlier event once that is corrected', async (t) => {
  const downAt = await logWith(t, NOW, 5000);
  assert.deepEqual([await downAt(NOW + 1, NOW + 1), await downAt(NOW - 1, NOW + 1)], [NOW, undefined]);
});
