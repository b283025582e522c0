import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Event } from '#lib/model/event.ts';
import { reduceAll } from '#lib/events/reduce.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Checkpoint } from '#lib/storage/state/state-store.ts';

import { createInbox, createOutbox } from './outbox.ts';
import { createEventProjector } from './projector.ts';

/** A log in which node `n<i % 7>` changes its state again and again. */
const logOf = (count: number): Event[] =>
  Array.from({ length: count }, (_, i) => ({
    id: String(i + 1),
    key: `b-${i}`,
    at: i,
    kind: i < 7 ? 'node.added' : i % 2 === 0 ? 'node.down' : 'node.up',
    severity: 'info',
    monitor: 'm',
    actor: null,
    cluster: null,
    node: `n${i % 7}`,
    title: { code: 'x', params: {} },
    detail: { state: i % 2 === 0 ? 'down' : 'up' },
  }));

const readerOf = (log: readonly Event[], checkpoint: () => Checkpoint | null = () => null) => ({
  checkpointBefore: async () => checkpoint(),
  eventsAfter: async (id: string, limit: number) =>
    log.filter((event) => Number(event.id) > Number(id)).slice(0, limit),
});

test('applies each event once and in order, even if responses of the storage get lost or come late', async () => {
  const log = logOf(40);
  const projector = createEventProjector(readerOf(log));
  const applied: string[] = [];
  for (const [from, to] of [
    [0, 5],
    [10, 12], // the response about the events before was lost
    [3, 12], // a late one
    [12, 40],
  ] as const)
    applied.push(...(await projector.follow(log.slice(from, to))).events.map(({ id }) => id));
  assert.deepEqual(
    applied,
    log.map(({ id }) => id),
  );
  assert.deepEqual(projector.projection(), reduceAll(log));
  assert.equal(projector.lastEventId(), '40');
});

test('continues from a checkpoint with the same projection', async () => {
  const log = logOf(1203);
  const first = createEventProjector(readerOf(log));
  const checkpoints: Checkpoint[] = [];
  for (const event of log) {
    const { checkpoint } = await first.follow([event]);
    if (checkpoint !== null) checkpoints.push(checkpoint);
  }
  assert.deepEqual(
    checkpoints.map(({ eventId, at }) => [eventId, at]),
    [
      ['500', 499],
      ['1000', 999],
    ],
  );
  const written = JSON.parse(JSON.stringify(checkpoints.at(-1))) as Checkpoint; // as the storage returns it
  const second = createEventProjector(readerOf(log, () => written));
  assert.deepEqual(await second.recover(), reduceAll(log));
  assert.equal(second.lastEventId(), '1203');
});

test('checkpoints are rarer with thousands of nodes, since each has all of them', async () => {
  const [added = assert.fail()] = logOf(1);
  const log = Array.from({ length: 10_000 }, (_, i) => ({ ...added, id: String(i + 1), node: `n${i}` }));
  const projector = createEventProjector(readerOf(log));
  const taken: string[] = [];
  for (const event of log) {
    const { checkpoint } = await projector.follow([event]);
    if (checkpoint !== null) taken.push(checkpoint.eventId);
  }
  assert.deepEqual(taken, ['500', '1000', '2000', '4000', '8000']);
});

test('a checkpoint is never older than its events, right after a restart or after the clock was set back', async () => {
  const log = logOf(1300).map((event, i) => ({ ...event, at: i < 1200 ? 10_000 + i : i }));
  const projector = createEventProjector(readerOf(log.slice(0, 1200)));
  await projector.recover();
  const { checkpoint } = await projector.follow([]); // a change without an event
  assert.deepEqual([checkpoint?.eventId, checkpoint?.at], ['1200', 11_199]);
  const restarted = createEventProjector(readerOf(log, () => checkpoint));
  await restarted.recover();
  const later = Array.from({ length: 400 }, (_, i) => ({ ...(log[0] ?? assert.fail()), id: `${i + 1301}` }));
  const next = await restarted.follow(later);
  assert.deepEqual([next.checkpoint?.eventId, next.checkpoint?.at], ['1700', 11_199]);
});

test('takes each batch once, although deliveries are repeated until they are acknowledged', () => {
  const batch = (at: number): SeriesBatch => ({ at, values: [{ labels: {}, value: at }], stale: [] });
  const taken: number[] = [];
  const inbox = createInbox(({ at }) => taken.push(at));
  const sender = createOutbox('first');
  sender.add([], [batch(1), batch(2)]);
  const lost = sender.next() ?? assert.fail();
  inbox.take(lost); // the acknowledgment is lost
  sender.add([], [batch(3)]);
  const again = sender.next() ?? assert.fail();
  inbox.take(again);
  inbox.take(lost); // a late copy
  sender.delivered(again);
  sender.add([], [batch(4)]);
  inbox.take(sender.next() ?? assert.fail());
  const restarted = createOutbox('second');
  restarted.add([], [batch(5)]);
  inbox.take(restarted.next() ?? assert.fail());
  assert.deepEqual(taken, [1, 2, 3, 4, 5]);
});
