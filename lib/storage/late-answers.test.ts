import assert from 'node:assert/strict';
import { test } from 'node:test';

import { inTime, startStore } from '#lib/data-folder/testdata/running-store.ts';
import { emptyProjection, projectionToJson } from '#lib/events/projection.ts';
import { reduceAll } from '#lib/events/reduce.ts';
import { createEventProjector } from '#lib/events/service/projector.ts';
import { message } from '#lib/messages/message.ts';

import { createStateLog } from './state-log.ts';
import { openStateReader } from './testdata/state-reader.ts';
import type { OutboxRow } from './state/state-store.ts';

const DEADLINE_MS = 50;
const systemClock = { wall: () => Date.now(), mono: () => performance.now() };

const eventOf = (key: string) => ({
  key,
  at: Date.now(),
  kind: 'annotation' as const,
  severity: 'info' as const,
  monitor: 'm',
  actor: null,
  cluster: null,
  node: null,
  title: message('monitor.started'),
  detail: {},
});
const outboxRow: OutboxRow = {
  key: 'n1',
  receiver: 'r',
  webhook: 0,
  groupId: 'g',
  payload: Uint8Array.of(1, 2),
  alerts: [],
  state: 'waiting',
  attempts: 0,
  nextAt: 1,
  createdAt: 1,
  settledAt: null,
  lastError: null,
};

test('stores events and notifications once if replies are late, and keeps the projection correct', async () => {
  const { folder, first, stop } = await startStore(DEADLINE_MS);
  const { remote, replies, release } = first;
  const reader = openStateReader(folder);
  const history = createEventProjector(reader);
  await history.recover();
  const announced: string[] = [];
  const follow = async (stored: ReturnType<typeof remote.commit>): Promise<void> => {
    const { events } = await history.follow(await stored);
    announced.push(...events.map(({ key }) => key));
  };
  const log = createStateLog({
    clock: systemClock,
    boot: 'b',
    monitor: 'm',
    commit: (change, until) => follow(remote.commit(change, until)),
    signal: new AbortController().signal,
  });
  replies.areHeld = true;
  const applied = log.apply((_at, event) => {
    const { key: _key, at: _made, monitor: _monitor, actor: _actor, ...draft } = eventOf('');
    return { change: { events: [event(draft)], outbox: [outboxRow] }, result: undefined };
  });
  await assert.rejects(follow(remote.commit({ events: [eventOf('w1')] }, null)), /not answered/);
  release();
  await follow(inTime(() => remote.commit({ events: [eventOf('w2')] }, null)));
  await follow(inTime(() => remote.commit({ events: [eventOf('w1'), eventOf('w3')] }, null))); // sent again, along with newer events
  await applied;

  const events = await reader.eventsAfter('0', 100);
  assert.deepEqual(events.map(({ key }) => key).toSorted(), ['b-a1', 'w1', 'w2', 'w3']);
  assert.deepEqual(
    announced,
    events.map(({ key }) => key),
  );
  assert.deepEqual(
    projectionToJson(history.projection()),
    projectionToJson(reduceAll(events, emptyProjection)),
  );
  assert.deepEqual(
    (await reader.outbox('waiting', 10)).map(({ key }) => key),
    ['n1'],
  );
  await reader.close();
  await stop();
});

test('discards pending writes of a dead thread once its successor has read the files', async () => {
  const { folder, first, connect, stop } = await startStore(DEADLINE_MS);
  const lost = assert.rejects(first.remote.commit({ events: [eventOf('former')] }, null));
  const next = connect();
  await inTime(() => next.remote.commit({ events: [eventOf('now')] }, null));
  await lost;
  const reader = openStateReader(folder);
  assert.deepEqual(
    (await reader.eventsAfter('0', 100)).map(({ key }) => key),
    ['now'],
  );
  await reader.close();
  await stop();
});
