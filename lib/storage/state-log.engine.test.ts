import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { refusal } from '#lib/model/refusal.ts';
import { message } from '#lib/messages/message.ts';
import type { StateChange } from './state/state-store.ts';

import { createStateLog } from './state-log.ts';
import type { MakeEvent } from './state-log.ts';

const full = new Error('database or disk is full');
const event = {
  kind: 'annotation',
  severity: 'info',
  cluster: null,
  node: null,
  title: message('monitor.started'),
  detail: {},
} as const;

/** A state log on a fake disk that behaves as `answer` defines. The test controls the time. */
const setUp = (t: TestContext) => {
  t.mock.timers.enable({ apis: ['setTimeout', 'Date'] });
  const disk = { answer: async (_change: StateChange): Promise<void> => undefined };
  const stored: string[] = [];
  const accepted: string[] = [];
  const refused: string[] = [];
  const keysOf = (change: StateChange): string[] => (change.events ?? []).map(({ key }) => key);
  const log = createStateLog({
    clock: { wall: () => Date.now(), mono: () => Date.now() },
    boot: 'b',
    monitor: 'm',
    commit: async (change, latest) => {
      if (latest !== null && Date.now() > latest) throw new Error('the disk was busy for too long');
      await disk.answer(change);
      stored.push(...keysOf(change));
    },
    accepted: (change) => accepted.push(...keysOf(change)),
    refused: async (change) => void refused.push(...keysOf(change)),
    signal: new AbortController().signal,
  });
  /** Advances the time until a condition holds. */
  const until = async (isSo: () => boolean): Promise<void> => {
    while (!isSo()) {
      t.mock.timers.tick(100);
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  const decide = (): Promise<void> =>
    log.apply((_at, make) => ({ change: { events: [make(event)] }, result: undefined }));
  const submit = (): Promise<string> =>
    log.edit((_at, make) => ({ change: { events: [make(event)] }, result: 'done' }));
  return { disk, stored, accepted, refused, until, decide, submit };
};

test('processes alerts while the disk rejects writes, and stores their changes later in order', async (t) => {
  const { disk, stored, accepted, until, decide } = setUp(t);
  disk.answer = () => Promise.reject(full);
  void decide();
  void decide();
  await until(() => accepted.length === 2);
  assert.deepEqual(stored, []);
  disk.answer = async () => undefined;
  await until(() => stored.length === 2);
  assert.deepEqual(
    [stored, accepted],
    [
      ['b-a1', 'b-a2'],
      ['b-a1', 'b-a2'],
    ],
  );
});

test('rejects an edit that the disk cannot store, and does not apply it later', async (t) => {
  const { disk, stored, until, decide, submit } = setUp(t);
  disk.answer = () => Promise.reject(full);
  await assert.rejects(submit(), {
    code: 'unavailable',
    message: 'nothing was changed: database or disk is full',
  });
  let rejections = 0;
  disk.answer = () => {
    rejections += 1;
    return Promise.reject(full);
  };
  const decided = decide();
  await until(() => rejections > 1);
  await assert.rejects(submit(), { code: 'unavailable' });
  disk.answer = async () => undefined;
  await until(() => stored.length > 0);
  await decided;
  assert.equal(await submit(), 'done');
  assert.deepEqual(stored, ['b-a2', 'b-a3']);
});

test('returns a refused change to its caller, without effect and without holding up others', async (t) => {
  const { disk, stored, accepted, refused, decide } = setUp(t);
  const said = t.mock.method(console, 'error', () => undefined);
  disk.answer = ({ events = [] }) =>
    events[0]?.key === 'b-a1'
      ? Promise.reject(refusal('change-refused', 'string or blob too big'))
      : Promise.resolve();
  const [first, second] = await Promise.allSettled([decide(), decide()]);
  assert.deepEqual([first.status, second.status], ['rejected', 'fulfilled']);
  assert.deepEqual([stored, accepted, refused], [['b-a2'], ['b-a2'], ['b-a1']]);
  assert.match(String(said.mock.calls[0]?.arguments[0]), /too big/);
});

test('retries an edit whose reply was lost until the store confirms it', async (t) => {
  const { disk, stored, until, submit } = setUp(t);
  let requests = 0;
  disk.answer = async () => {
    if ((requests += 1) < 3) throw refusal('deadline', 'commit was not answered within 30000 ms');
  };
  let result = '';
  void submit().then((done) => (result = done));
  await until(() => result !== '');
  assert.deepEqual([requests, stored, result], [3, ['b-a1'], 'done']);
});

test('rejects an edit that waited too long for earlier ones', async (t) => {
  const { disk, stored, until, submit } = setUp(t);
  disk.answer = () => new Promise((resolve) => setTimeout(resolve, 6000));
  const first = submit();
  const second = assert.rejects(submit(), {
    code: 'unavailable',
    message: 'nothing was changed: the disk was busy for too long',
  });
  await until(() => stored.length > 0);
  assert.equal(await first, 'done');
  let isSettled = false;
  void second.finally(() => (isSettled = true)).catch(() => undefined);
  await until(() => isSettled);
  await second;
  assert.deepEqual(stored, ['b-a1']);
});

test('tells the caller of an edit what the store says, and applies nothing', async (t) => {
  const { disk, accepted, submit } = setUp(t);
  disk.answer = () => Promise.reject(refusal('version-mismatch', 'it is at version 3 now'));
  await assert.rejects(submit(), { code: 'version-mismatch', message: 'it is at version 3 now' });
  disk.answer = () => Promise.reject(refusal('change-refused', 'NOT NULL constraint failed'));
  await assert.rejects(submit(), {
    code: 'conflict',
    message: 'nothing was changed: NOT NULL constraint failed',
  });
  assert.deepEqual(accepted, []);
});

test('says that an edit may still be stored while a slow disk writes it, and applies it afterwards', async (t) => {
  const { disk, accepted, until, submit } = setUp(t);
  const written = Promise.withResolvers<void>();
  disk.answer = () => written.promise;
  let answer: unknown = null;
  submit().catch((cause: unknown) => (answer = cause));
  await until(() => answer !== null);
  assert.match(String(answer), /may still be stored/);
  assert.deepEqual(accepted, []);
  written.resolve();
  await until(() => accepted.length > 0);
  assert.deepEqual(accepted, ['b-a1']);
});

/** A log that stores events in memory, and whose clock the test sets. */
const withClock = (commit: (change: StateChange) => Promise<void> = async () => undefined) => {
  const clock = { now: 1000, wall: () => clock.now, mono: () => clock.now };
  const stored: StateChange[] = [];
  const stopping = new AbortController();
  const log = createStateLog({
    clock,
    boot: 'b',
    monitor: 'm',
    commit: async (change) => {
      await commit(change);
      stored.push(change);
    },
    signal: stopping.signal,
  });
  const times = (): number[] => stored.flatMap(({ events = [] }) => events.map(({ at }) => at));
  const make = (_at: number, event: MakeEvent) => ({ change: { events: [event(draft)] }, result: undefined });
  return { clock, log, stored, stopping, times, make };
};
const { kind, severity, cluster, node, title, detail } = event;
const draft = { kind, severity, cluster, node, title, detail };

test('changes never go back in time, even if the clock is set back', async () => {
  const { clock, log, times, make } = withClock();
  await log.apply(make);
  clock.now = 400;
  await log.apply(make);
  await log.edit(make);
  clock.now = 1001;
  await log.apply(make);
  assert.deepEqual(times(), [1000, 1000, 1000, 1001]);
});

test('a page that read the state at a time never misses a later change with that time', async () => {
  const { clock, log, times, make } = withClock();
  await log.apply(make);
  await log.settle(1000);
  await log.apply(make);
  await log.settle(2500);
  await log.edit(make);
  clock.now = 2000;
  await log.settle(1500);
  await log.apply(make);
  assert.deepEqual(times(), [1000, 1001, 2501, 2501]);
});

test('reading the state at a time waits for the changes before it, but not for those of a slow disk', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const writing = Promise.withResolvers<void>();
  const { log, times, make } = withClock(() => writing.promise);
  const applied = log.apply(make);
  await new Promise((resolve) => setImmediate(resolve));
  let isSettled = false;
  const settled = log.settle(1000).then(() => (isSettled = true));
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(isSettled, false);
  t.mock.timers.tick(250);
  await settled;
  assert.deepEqual(times(), []);
  writing.resolve();
  await applied;
  await log.settle(1000);
  assert.deepEqual(times(), [1000]);
});

test('a change that can’t be made has no effect, and neither has an empty one', async () => {
  const { log, stored, make } = withClock();
  const broken = () => {
    throw new Error('no such rule');
  };
  await assert.rejects(log.apply(broken), /no such rule/);
  await assert.rejects(log.edit(broken), /no such rule/);
  const empty = { change: { events: [], alerts: { put: [], remove: [] } }, result: 'unchanged' };
  assert.equal(await log.apply(() => empty), 'unchanged');
  assert.deepEqual(stored, []);
  await log.apply(make);
  assert.equal(stored.length, 1);
});

test('each event has its own key, and names the user who caused it', async () => {
  const { log, stored } = withClock();
  await log.edit((_at, event) => ({
    change: { events: [event(draft, 'ann'), event(draft)] },
    result: undefined,
  }));
  assert.deepEqual(
    stored.flatMap(({ events = [] }) => events.map(({ key, actor, monitor }) => [key, actor, monitor])),
    [
      ['b-a1', 'ann', 'm'],
      ['b-a2', null, 'm'],
    ],
  );
});

test('a change takes effect at the first failed write, without any time passing', async (t) => {
  const { disk, accepted, decide } = setUp(t);
  disk.answer = () => Promise.reject(full);
  await decide();
  assert.deepEqual(accepted, ['b-a1']);
});

test('a disk that hangs delays only the first change', async (t) => {
  const { disk, accepted, until, decide } = setUp(t);
  disk.answer = () => new Promise(() => undefined);
  void decide();
  await until(() => accepted.length === 1);
  await decide();
  assert.deepEqual(accepted, ['b-a1', 'b-a2']);
});
