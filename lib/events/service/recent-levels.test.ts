import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import fc from 'fast-check';

import type { NewEvent } from '#lib/model/event.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import { createHistoryReads } from './history.ts';
import { createRecentLevels } from './recent-levels.ts';

const MINUTE = 60_000;
const RANGE = 20 * MINUTE;
const TEXT = { code: 'x', params: {} };

const eventAt = (at: number, kind: NewEvent['kind'], detail: NewEvent['detail']): NewEvent => ({
  key: `k${at}`,
  at,
  kind,
  severity: 'info',
  monitor: 'm',
  actor: null,
  cluster: null,
  node: null,
  title: TEXT,
  detail,
});

const levelAt = (at: number, id: string, level: string): NewEvent => {
  const status = {
    id,
    name: id,
    system: 'raft',
    protocol: 'raft',
    level,
    sentence: TEXT,
    why: null,
    since: at,
    leader: null,
    quorum: null,
    brokenLinks: [],
    members: [],
  };
  return { ...eventAt(at, 'cluster.level', { status }), cluster: id };
};

const openLog = async (open: AsyncDisposableStack) => {
  const folder = open.use(mkdtempDisposableSync(path.join(tmpdir(), 'levels-'))).path;
  const writer = open.adopt(await openStateWriter(folder), (each) => each.close());
  const history = createHistoryReads(open.adopt(openStateReader(folder), (each) => each.close()));
  const levels = async (from: number, to: number) =>
    (await history.timeline({ from, to, cluster: null, node: null, kinds: ['level'] })).lanes;
  return { writer, history, levels };
};

const step = fc.record({
  afterMs: fc.constantFrom(1000, 30_000, MINUTE, 3 * MINUTE, RANGE),
  what: fc.constantFrom('healthy', 'lost', 'degraded', 'nothing', 'restart', 'offline', 'online'),
  cluster: fc.constantFrom('a', 'b'),
  isStoredLate: fc.boolean(),
  isClockBehind: fc.constantFrom(false, false, false, true),
});

test('recent levels are those of the whole timeline, also with gaps and late events', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 20 }), async (steps) => {
      await using open = new AsyncDisposableStack();
      const { writer, history, levels } = await openLog(open);
      const waiting: NewEvent[] = [];
      let [now, lastAt] = [2 * RANGE, 2 * RANGE];
      for (const { afterMs, what, cluster, isStoredLate, isClockBehind } of steps) {
        now += afterMs;
        if (what === 'restart') waiting.push(eventAt(now, 'monitor.started', { lastAliveAt: lastAt }));
        else if (what === 'offline' || what === 'online')
          waiting.push(
            eventAt(now, 'monitor.isolated', { isolatedSince: what === 'online' ? null : lastAt }),
          );
        else if (what !== 'nothing') waiting.push(levelAt(now, cluster, what));
        if (what !== 'nothing') lastAt = now;
        if (!isStoredLate) await writer.appendEvents(waiting.splice(0));
        const to = now + 1 - (isClockBehind ? 2 * MINUTE : 0);
        assert.deepEqual(
          new Set(await history.recentLevels(to - RANGE, to)),
          new Set(await levels(to - RANGE, to)),
        );
      }
    }),
    { seed: 1, numRuns: 30, endOnFailure: true },
  );
});

test('a range that moves on is read once, and then only at its end', async () => {
  await using open = new AsyncDisposableStack();
  const { writer, history, levels } = await openLog(open);
  const minutesRead: number[] = [];
  const recent = createRecentLevels(history, (from, to) => {
    minutesRead.push((to - from) / MINUTE);
    return levels(from, to);
  });
  for (const [i, level] of ['healthy', 'lost', 'healthy'].entries()) {
    const now = RANGE + i * MINUTE;
    await writer.appendEvents([levelAt(now - 1, 'a', level)]);
    const [lane] = await recent(now - RANGE, now);
    assert.deepEqual([lane?.segments.length, lane?.segments.at(-1)?.value], [i + 1, level]);
  }
  assert.deepEqual(minutesRead, [20, 2, 2]);
});

test('the levels of an erased cluster are forgotten', async () => {
  await using open = new AsyncDisposableStack();
  const { writer, history } = await openLog(open);
  const clustersAt = async (to: number) =>
    (await history.recentLevels(to - RANGE, to)).map(({ subject }) => subject);
  await writer.appendEvents([levelAt(MINUTE, 'own', 'healthy'), levelAt(2 * MINUTE, 'sample', 'lost')]);
  assert.deepEqual(await clustersAt(RANGE), ['own', 'sample']);
  await writer.erase({
    eventIds: [await history.lastEventId()],
    from: 0,
    rewrite: (same) => same,
    change: {},
  });
  assert.deepEqual(await clustersAt(RANGE + 1), ['own']);
});
