import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { message } from '#lib/messages/message.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import { createEventLog } from './event-log.ts';

test('a change is stored even if the disk has no room for the checkpoint that follows it', async (t) => {
  const reported = t.mock.method(console, 'warn', () => undefined);
  const folder = mkdtempSync(path.join(tmpdir(), 'event-log-'));
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  t.after(async () => {
    await Promise.all([writer.close(), reader.close()]);
    rmSync(folder, { recursive: true });
  });
  const full = () => Promise.reject(new Error('database or disk is full'));
  const log = createEventLog(() => ({ putCheckpoint: full }));
  await log.recover(reader);
  const events = Array.from({ length: 600 }, (_, i) => ({
    key: `e${i}`,
    at: i,
    kind: 'annotation' as const,
    severity: 'info' as const,
    monitor: 'm',
    actor: null,
    cluster: null,
    node: null,
    title: message('monitor.started'),
    detail: {},
  }));
  await log.commit(() => writer.commit({ events }));
  assert.equal(log.lastEventId(), '600');
  assert.equal(reported.mock.callCount(), 1);
});
