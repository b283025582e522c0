import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import * as fc from 'fast-check';

import { Gate } from './gate.ts';
import type { QueuedRequest } from './queue.ts';
import type { Wait } from './waits.ts';

/** A server that answers only when the test says so. A request is written as its slot, or as `slot:name`. */
const start = (t: TestContext) => {
  t.mock.timers.reset();
  t.mock.timers.enable({ apis: ['setTimeout'] });
  let now = 0;
  const gate = new Gate();
  const pass = (ms: number): void => t.mock.timers.tick(((now += ms), ms));
  const ask = (name: string, { cluster = 'a', isPipelined = false } = {}) => {
    const queue = gate.queue('db:1', { mono: () => now }, { cluster });
    const sentAt = now;
    const asked = {
      name,
      state: 'queued',
      remainingMs: 0,
      steps: 0,
      endWait: (): void => undefined,
      end: (isAnswered = true) => void ((asked.state = 'ended'), queue.end(request, isAnswered)),
      timeOut: (wait: Wait = 'request') =>
        void ((asked.state = 'overdue'), queue.keep(request, wait, sentAt)),
    };
    const request: QueuedRequest = {
      name: name.replace(/.*:/, ''),
      isPipelined,
      slot: name.replace(/:.*/, ''),
      caller: {
        cluster,
        onFree: () => (asked.state = 'invited'),
        onHold: ({ reason, remainingMs }, endWait) =>
          Object.assign(asked, { state: `held ${reason}`, remainingMs, endWait }),
      },
      send: () => (asked.state = 'sent'),
      abort: () => (asked.state = 'closed'),
      progress: () => asked.steps,
      hold: () => undefined,
    };
    queue.add(request);
    return asked;
  };
  /** Lets a second pass, after which a request that was sent times out. */
  const hang = (name: string, wait?: Wait) => {
    const asked = ask(name);
    pass(1000);
    if (asked.state === 'sent') asked.timeOut(wait);
    return asked;
  };
  return { gate, ask, hang, pass };
};

const states = (...asked: { state: string }[]): string => asked.map(({ state }) => state).join(', ');

test('a slot has one request in time, and other slots and clusters don’t wait for it', (t) => {
  const { ask } = start(t);
  const [first, second] = [ask('other:a'), ask('other:b')];
  assert.equal(states(second, ask('client'), ask('other:a', { cluster: 'b' })), 'queued, sent, sent');
  first.end();
  assert.equal(second.state, 'sent');
});

test('a timeout gets one second try, and only its own question counts as overdue', (t) => {
  const { ask, hang } = start(t);
  assert.equal(
    states(hang('other:a'), hang('other:a'), ask('other:a'), ask('other:b')),
    'overdue, overdue, held overdue, held busy',
  );
  assert.equal(ask('other:a').remainingMs, 60_000);
});

test('a question that keeps timing out has one request open, and leaves room for the others', (t) => {
  const { ask, hang } = start(t);
  const [first, second] = [hang('other:a'), hang('other:a')];
  first.end();
  assert.equal(states(second, ask('other:a'), ask('other:b')), 'overdue, held overdue, sent');
});

test('only a later answer to the same question closes an overdue request', (t) => {
  const { ask, hang } = start(t);
  const lost = hang('other:a');
  ask('other:b').end();
  ask('other:a').end(false);
  assert.equal(lost.state, 'overdue');
  ask('other:a').end();
  const again = hang('other:a');
  hang('other:a').end();
  assert.equal(states(lost, again), 'closed, closed');
});

test('while a member is silent about itself, other requests get no second try', (t) => {
  for (const silent of ['heartbeat', 'status']) {
    const { ask, hang } = start(t);
    hang('client');
    const unanswered = hang(silent);
    assert.equal(states(ask('other'), ask('write')), 'held busy, sent');
    unanswered.end();
    assert.equal(states(ask('client'), ask('other')), 'held overdue, sent');
    hang(silent === 'status' ? 'heartbeat' : 'status');
    for (const own of ['heartbeat', 'status']) {
      const next = ask(own);
      assert.equal(next.state, 'sent');
      next.end();
    }
    assert.equal(ask('client').state, 'sent');
  }
});

test('an answer after lost heartbeats closes what has timed out with them, but not what hung before', (t) => {
  for (const lostMs of [0, 5000]) {
    const { ask, hang, pass } = start(t);
    const before = hang('client');
    pass(1000);
    hang('heartbeat', 'heartbeat');
    const during = hang('status');
    pass(lostMs);
    ask('heartbeat').end();
    assert.equal(states(before, during), 'overdue, closed');
  }
});

test('with four overdue requests, only the heartbeat gets a second try', (t) => {
  const { ask, hang } = start(t);
  for (const name of ['other', 'other', 'client', 'lookup']) hang(name);
  assert.equal(states(ask('client'), hang('heartbeat'), ask('heartbeat')), 'held overdue, overdue, sent');
});

test('a request whose steps are being answered is awaited for five minutes', (t) => {
  const { hang, pass } = start(t);
  const slow = hang('client');
  for (; slow.state === 'overdue' && slow.steps < 10; pass(60_000)) slow.steps += 1;
  assert.equal(slow.steps, 5);
});

test('the same name in another slot is another question', (t) => {
  const { ask, hang } = start(t);
  const overdue = hang('other:a');
  ask('heartbeat:a').end();
  assert.equal(overdue.state, 'overdue');
});

test('when a wait ends, those that another question has held back may ask first', (t) => {
  const { ask, hang, pass } = start(t);
  const [, , own, other] = [hang('other:a'), hang('other:a'), ask('other:a'), ask('other:b')];
  pass(60_000);
  assert.equal(states(own, other), 'held overdue, invited');
});

test('after an answer in time, the next timeout gets a second try again', (t) => {
  const { ask, hang } = start(t);
  for (let i = 0; i < 3; i += 1) {
    hang('client');
    const second = ask('client');
    assert.equal(second.state, 'sent');
    second.end();
  }
});

test('a heartbeat that was only slow closes nothing', (t) => {
  const { ask, hang } = start(t);
  const [slow, write] = [hang('heartbeat'), hang('client')];
  slow.end();
  ask('heartbeat').end();
  assert.equal(write.state, 'overdue');
});

test('requests that time out together on one connection still get a second try', (t) => {
  const { ask, pass } = start(t);
  const [first, second] = [ask('kafka', { isPipelined: true }), ask('kafka', { isPipelined: true })];
  assert.equal(second.state, 'sent');
  pass(1000);
  for (const each of [first, second]) each.timeOut();
  first.end(false);
  assert.equal(ask('kafka').state, 'sent');
});

test('each kind of overdue request has its waits', (t) => {
  for (const [wait, seconds] of [
    ['check', [0, 4, 14, 14]],
    ['heartbeat', [0, 4, 30, 60, 60]],
    ['request', [0, 60, 60]],
    ['uncancellable', [0, 60, 120, 240, 480, 900, 900]],
    ['ungreeted', [0, 60, 120, 240, 480, 960, 1920]],
  ] as const) {
    const { hang } = start(t);
    hang('a', wait);
    const secondsHeld = (): number => {
      let held = 0;
      while (held < 2000 && hang('a', wait).state !== 'overdue') held += 1;
      return held;
    };
    assert.deepEqual(seconds.map(secondsHeld), seconds, wait);
  }
});

test('a reload or the caller ends a wait for one request', (t) => {
  const { gate, ask, hang } = start(t);
  hang('client');
  hang('client');
  for (const end of [() => gate.endWaits(), () => ask('client').endWait()]) {
    end();
    assert.equal(states(hang('client'), hang('client')), 'overdue, held overdue');
  }
});

test('in any order of events, a slot has two requests open at most, and each is sent again after a minute', async (t) => {
  const names = ['heartbeat', 'status', 'other:a', 'other:b', 'other:c'];
  const action = fc.tuple(fc.constantFrom('ask', 'ask', 'time out', 'answer', 'fail', 'pass'), fc.nat(19));
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 80, size: 'max' }), (actions) => {
      const { ask, pass } = start(t);
      const all: ReturnType<typeof ask>[] = [];
      const open = () => all.filter(({ state }) => state === 'sent' || state === 'overdue');
      for (const [what, i] of actions) {
        const chosen = open()[i % open().length];
        if (what === 'ask') all.push(ask(names[i % names.length] ?? ''));
        else if (what === 'pass') pass(1000 * i);
        else if (what !== 'time out') chosen?.end(what === 'answer');
        else if (chosen?.state === 'sent') chosen.timeOut();
        for (const inSlot of Map.groupBy(open(), ({ name }) => name[0]).values())
          assert.ok(inSlot.length <= 2);
      }
      for (const each of all) if (each.state === 'sent') each.timeOut();
      pass(60_000);
      for (const name of names) {
        const next = ask(name);
        assert.equal(next.state, 'sent');
        next.end();
      }
    }),
  );
});

test('an inspection gives way to a member’s own requests, and never holds them back', (t) => {
  for (const slot of ['heartbeat', 'status', 'inspection:sessions']) {
    const { ask, hang } = start(t);
    hang(slot);
    assert.match(ask('inspection:slots').state, /^held/, slot);
  }
  const { ask, hang } = start(t);
  for (const slot of ['client', 'other:a', 'inspection:sessions', 'write'])
    assert.equal(hang(slot).state, 'overdue');
  assert.equal(ask('other:b').state, 'sent');
});
