import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { Store } from '#lib/accounts/store.ts';
import { attemptOf } from '#lib/alerting/notify/service/attempts.ts';
import { emptyProjection, projectionToJson } from '#lib/events/projection.ts';
import { createEventProjector } from '#lib/events/service/projector.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { shareTrustedTime } from '#lib/runtime/trusted-time.ts';
import { openObjects } from '#lib/storage/objects.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import type { OutboxRow } from '#lib/storage/state/state-store.ts';

const DAY = 86_400_000;
const YEAR = 365 * DAY;
const NOW = Date.now();
const work = mkdtempSync(path.join(tmpdir(), 'quorate-gap-'));
after(() => rmSync(work, { recursive: true }));

const eventAt = (at: number, key = 'first'): NewEvent => ({
  key,
  at,
  monitor: 'm',
  kind: 'config.loaded',
  severity: 'info',
  cluster: null,
  node: null,
  actor: null,
  title: { code: 'config.loaded', params: {} },
  detail: {},
});

test('history that looks a year old stays, with a warning, until the clock is confirmed', async (t) => {
  const dataDir = mkdtempSync(`${work}/`);
  const state = await openStateWriter(dataDir);
  const [{ id, at } = assert.fail()] = await state.appendEvents([eventAt(NOW - YEAR)]);
  await state.putCheckpoint({ eventId: id, at, projection: projectionToJson(emptyProjection) });
  await state.close();
  const product = await startProduct({ dataDir });
  t.after(() => product.stop());
  const isKept = async () =>
    (await product.get<{ events: { id: string }[] }>('/api/events?order=oldest&limit=1')).events[0]?.id ===
    id;
  await eventually('it warns', async () =>
    (await product.get<{ alerts: { rule: string }[] }>('/api/alerts?state=firing')).alerts.some(
      ({ rule }) => rule === 'MonitorClockJumped',
    ),
  );
  assert.equal(await isKept(), true);
  await product.change('POST /api/clock/confirm');
  await eventually('it is deleted', async () => !(await isKept()));
});

test('messages and invitations age by the trusted time', async () => {
  const store = new Store(await openObjects(mkdtempSync(`${work}/`)), () => NOW + YEAR);
  const invitation = { hash: 'h', user: 'u', expiresAt: NOW + DAY };
  const left = (trusted: number | 'unknown') => {
    shareTrustedTime(trusted);
    store.changeNow({ invitations: [invitation] });
    const row = { key: 'k', attempts: 0, createdAt: NOW } as OutboxRow;
    const { state } = attemptOf(
      row,
      { error: 'busy', status: 503, retryAfterMs: null },
      false,
      NOW + YEAR,
      0,
    );
    return [state, store.read().invitations.length];
  };
  assert.deepEqual(left('unknown'), ['waiting', 1]);
  assert.deepEqual(left(NOW), ['waiting', 1]);
  assert.deepEqual(left(NOW + YEAR), ['failed', 0]);
});

test('a checkpoint takes no wrong year from an event, nor from a clock that is behind', async () => {
  const yearsAhead = async (trusted: number | 'unknown') => {
    shareTrustedTime(trusted);
    const events = Array.from({ length: 500 }, (_, i) => ({
      ...eventAt(i === 0 ? NOW + YEAR : NOW, `k${i}`),
      id: String(i + 1),
    }));
    const { checkpoint } = await createEventProjector({
      checkpointBefore: async () => null,
      eventsAfter: async () => [],
    }).follow(events);
    return Math.round(((checkpoint ?? assert.fail()).at - NOW) / YEAR);
  };
  assert.equal(await yearsAhead(NOW), 0);
  assert.equal(await yearsAhead(NOW + YEAR), 1);
});
