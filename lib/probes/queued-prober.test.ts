import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { RequestQueue } from '#lib/runtime/network/gate/queue.ts';

import { Landing } from './probe-result.ts';
import { QueuedProber } from './queued-prober.ts';

const TIMEOUT_MS = 2000;

/** A member that answers only when the test says so, and a clock that moves only then. */
const start = (t: TestContext) => {
  t.mock.reset(); // a mock of a mock would outlast the test
  t.mock.timers.enable({ apis: ['setTimeout'] });
  t.mock.method(globalThis, 'setImmediate', (work: () => void) => work());
  let now = 0;
  const clock = { wall: () => now, mono: () => now };
  const queue = new RequestQueue(clock.mono);
  const member = {
    isReachable: true,
    bytesSent: 0,
    open: [] as { url: string; isFresh: boolean; end: () => void }[],
  };
  const results: string[] = [];
  const endpoint = (url: string, slot: string) => {
    const note = ({ outcome, error }: ProbeAnswer) => void results.push(error ?? `${url} ${outcome}`);
    const prober = new QueuedProber({
      ...{ clock, queue: () => queue, slot, url, timeoutMs: TIMEOUT_MS },
      onReset: () => undefined,
      open: () => ({
        probe: (isFresh, done) => {
          if (url === '/broken') throw new Error('no files');
          const landing = new Landing(clock, (answer) => {
            member.open = member.open.filter((each) => each !== request);
            done(answer);
          });
          const request = { url, isFresh, end: () => landing.land('ok', null) };
          member.open.push(request);
          return {
            expire: () => landing.land('timeout', 'closed'),
            hasReachedServer: () => member.isReachable,
            progress: () => member.bytesSent,
          };
        },
        close: () => undefined,
      }),
    });
    return {
      close: () => prober.close(),
      probe: () => {
        const timer = setTimeout(() => prober.expire(), TIMEOUT_MS);
        prober.probe(false, (answer) => {
          clearTimeout(timer);
          note(answer);
        });
      },
    };
  };
  return {
    queue,
    member,
    endpoint,
    open: () => member.open.map(({ url }) => url),
    results: () => results.splice(0),
    answer: (url: string) => (member.open.find((each) => each.url === url) ?? assert.fail(url)).end(),
    pass: (ms: number) => {
      for (const end = now + ms; now < end;) {
        now += 100;
        t.mock.timers.tick(100);
      }
    },
  };
};

test('requests follow each other beside the heartbeat, and each has its whole timeout', (t) => {
  const { endpoint, open, answer, pass, results } = start(t);
  for (const url of ['/a', '/broken', '/b', '/c']) endpoint(url, 'other').probe();
  endpoint('/alive', 'heartbeat').probe();
  assert.deepEqual(open(), ['/a', '/alive']);
  answer('/alive');
  for (const url of ['/a', '/b', '/c']) {
    assert.deepEqual(open(), [url]);
    pass(TIMEOUT_MS - 100);
    answer(url);
  }
  assert.deepEqual(results().toSorted(), [
    '/a ok',
    '/alive ok',
    '/b ok',
    '/c ok',
    'the probe could not be sent: no files',
  ]);
});

test('a timeout on a reused connection isn’t reported, unless a new one times out too', (t) => {
  const { endpoint, member, open, answer, pass, results } = start(t);
  const [lost, idle] = [endpoint('/a', 'other'), endpoint('/b', 'other')];
  for (const each of [lost, idle]) each.probe();
  for (const url of ['/a', '/b']) answer(url);
  results();
  lost.probe();
  pass(TIMEOUT_MS);
  member.open[1]?.end();
  assert.deepEqual([results(), open()], [['/a ok'], []]);
  idle.probe();
  assert.equal(member.open[0]?.isFresh, true, 'its connection was probably lost too');
  answer('/b');
  for (const each of [lost, idle]) each.probe();
  pass(2 * TIMEOUT_MS);
  assert.deepEqual(results().toSorted(), [
    '/b ok',
    'no answer from /b after 2.0 s',
    'still no answer from /a',
  ]);
  for (const url of ['/a', '/b']) answer(url);
  assert.deepEqual(results(), [], 'late responses are dropped');
});

test('a login gets more time while the server answers its steps, but not for ever', (t) => {
  const timeoutsUntilResult = (answeredSteps: number, isReused = false): number => {
    const { endpoint, member, answer, pass, results } = start(t);
    const alive = endpoint('/alive', 'heartbeat');
    alive.probe();
    if (isReused) {
      answer('/alive');
      results();
      alive.probe();
    }
    let timeouts = 0;
    for (; results().length === 0; timeouts += 1) {
      if (timeouts < answeredSteps) member.bytesSent += 1;
      pass(TIMEOUT_MS);
    }
    return timeouts;
  };
  assert.deepEqual(
    [0, 1, 3, 100].map((steps) => timeoutsUntilResult(steps)),
    [1, 2, 4, 5],
  );
  assert.equal(timeoutsUntilResult(100, true), 1);
});

test('two endpoints whose connections are both lost are read over new ones, without a failure', (t) => {
  const { endpoint, member, open, answer, pass, results } = start(t);
  const endpoints = [endpoint('/a', 'other'), endpoint('/b', 'other')];
  for (const each of endpoints) each.probe();
  for (const url of ['/a', '/b']) answer(url);
  results();
  for (const each of endpoints) each.probe();
  pass(TIMEOUT_MS);
  for (const url of ['/b', '/a']) member.open.find((each) => each.url === url && each.isFresh)?.end();
  assert.deepEqual([results(), open()], [['/b ok', '/a ok'], []]);
});

test('after a timeout on a new connection, only a status gets a second try', (t) => {
  const { endpoint, open, pass } = start(t);
  for (const slot of ['other', 'other', 'status', 'status']) {
    endpoint(slot, slot).probe();
    pass(TIMEOUT_MS);
  }
  assert.deepEqual(open(), ['other', 'status', 'status']);
});

test('a connection that had to be opened anew doesn’t count as reused', (t) => {
  const { endpoint, member, answer, open, pass } = start(t);
  const closing = endpoint('/a', 'other');
  closing.probe();
  answer('/a');
  member.isReachable = false;
  closing.probe();
  member.isReachable = true;
  pass(TIMEOUT_MS);
  assert.deepEqual(open(), ['/a']);
});

test('a request is given up after a minute, or when the member can’t be reached', (t) => {
  const { endpoint, open, pass, queue, member } = start(t);
  const slow = endpoint('/a', 'other');
  slow.probe();
  pass(TIMEOUT_MS + 59_900);
  assert.deepEqual(open(), ['/a']);
  pass(100);
  assert.deepEqual(open(), []);
  slow.probe();
  pass(TIMEOUT_MS);
  queue.release();
  assert.deepEqual(open(), []);
  member.isReachable = false;
  endpoint('/b', 'other').probe();
  pass(TIMEOUT_MS);
  assert.deepEqual(open(), [], 'it never got a connection');
});

test('a request keeps its place when its endpoint is no longer probed', (t) => {
  const { endpoint, open, answer, results } = start(t);
  const [sent, waiting] = [endpoint('/a', 'other'), endpoint('/b', 'other')];
  for (const each of [sent, waiting, endpoint('/c', 'other')]) each.probe();
  waiting.close();
  sent.close();
  assert.deepEqual(open(), ['/a']);
  answer('/a');
  assert.deepEqual([open(), results()], [[], ['/c wasn’t requested, because there is no answer from /a']]);
});

test('after any number of timeouts, a recovery is seen by the next probe', (t) => {
  const { endpoint, answer, pass, results } = start(t);
  const slow = endpoint('/slow', 'other');
  for (const responseMs of [3000, 3000, 3000, 3000, 3000, 100]) {
    slow.probe();
    pass(responseMs);
    answer('/slow');
    pass(5000 - responseMs);
  }
  assert.deepEqual(results(), [...Array(5).fill('no answer from /slow after 2.0 s'), '/slow ok']);
});

test('a heartbeat that has timed out is repeated over a new connection', (t) => {
  const { endpoint, member, answer, pass, results } = start(t);
  const alive = endpoint('/alive', 'heartbeat');
  for (let i = 0; i < 3; i += 1) {
    if (i > 0) pass(TIMEOUT_MS);
    alive.probe();
  }
  assert.deepEqual(
    member.open.map(({ isFresh }) => isFresh),
    [false, true],
  );
  assert.equal(results().at(-1), 'still no answer from /alive');
  for (let i = 0; i < 2; i += 1) answer('/alive');
  alive.probe();
  answer('/alive');
  assert.deepEqual(results(), ['/alive ok']);
});
