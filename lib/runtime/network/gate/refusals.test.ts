import assert from 'node:assert/strict';
import { test } from 'node:test';

import * as fc from 'fast-check';

import type { Hold } from '#lib/model/targets/hold.ts';

import { asRefusalOfCheck, refusalBy } from './credentials.ts';
import { Gate } from './gate.ts';
import type { Refusal } from './refusals.ts';

type Answer = Refusal['kind'] | 'ok';

/** Offers each request once a second. */
const play = (attempts = new Gate().attempts('a:1', null)) => {
  let now = 0;
  /** @returns the seconds at which each was sent, counted from the start of this run */
  return (seconds: number, answers: Record<string, Answer>): Record<string, number[]> => {
    const sent = Object.fromEntries(Object.keys(answers).map((request) => [request, [] as number[]]));
    for (let second = 0; second < seconds; second += 1, now += 1000)
      for (const [request, kind] of Object.entries(answers)) {
        if (attempts.standing(request, now) !== null) continue;
        sent[request]?.push(second);
        if (kind === 'ok') attempts.accepted(request);
        else attempts.refused(request, { kind, error: 'no' }, now);
      }
    return sent;
  };
};

test('the pause doubles with each refusal, up to a quarter of an hour', () => {
  assert.deepEqual(play()(3600, { a: 'login' }).a, [0, 2, 6, 14, 29, 58, 116, 232, 463, 924, 1824, 2724]);
});

test('a handshake that the server counts stays below its limit of 100 for a year', () => {
  const attempts = new Gate().attempts('a:1', null);
  let count = 0;
  for (let at = 0; at < 365 * 86_400_000; at += 600_000) {
    if (attempts.standing('a', at) !== null) continue;
    attempts.refused('a', { kind: 'handshake', error: 'bad certificate' }, at);
    count += 1;
  }
  assert.ok(count > 10 && count < 40, String(count));
});

test('a login that has worked is first tried each second, so that a short failure is no outage', () => {
  const run = play();
  run(1, { a: 'ok' });
  assert.deepEqual(run(30, { a: 'login' }).a, [0, 1, 2, 3, 4, 5, 6, 8, 12, 20]);
});

test('all requests with a login share its pauses, and all go on once one is accepted', () => {
  const run = play();
  const sent = run(120, { a: 'login', b: 'login', c: 'login' });
  assert.deepEqual(sent, { a: [0, 2, 29], b: [6, 58], c: [14, 116] });
  const { a = [], b = [], c = [] } = run(120, { a: 'ok', b: 'ok', c: 'ok' });
  assert.deepEqual([a[0], b[0], c[0]], [112, 112, 112]);
});

test('a request that is refused holds up none that the server accepts, nor a new one', () => {
  for (const kind of ['login', 'permission'] as const) {
    const run = play();
    assert.equal(run(600, { open: 'ok', closed: kind }).open?.length, 600);
    assert.equal(run(5, { closed: kind, later: 'ok' }).later?.length, 5);
    assert.ok(
      (run(5, { closed: kind, open: 'login' }).open?.length ?? 0) > 1,
      'a new fault has short pauses',
    );
  }
});

test('each address and login has its own count, and a change of the configuration ends all pauses', () => {
  const gate = new Gate();
  const as = (authorization: string) => ({ authorization, tls: null });
  play(gate.attempts('a:1', as('old')))(600, { a: 'login' });
  const isPaused = (address: string, login: string) =>
    gate.attempts(address, as(login)).standing('a', 600_000) !== null;
  assert.deepEqual(
    [isPaused('a:1', 'old'), isPaused('a:2', 'old'), isPaused('a:1', 'new')],
    [true, false, false],
  );
  gate.endWaits();
  assert.equal(isPaused('a:1', 'old'), false);
});

test('after any history, every request that the server accepts gets through', async () => {
  const answer = fc.constantFrom<Answer>('ok', 'login', 'permission');
  const phase = fc.tuple(fc.integer({ min: 1, max: 100 }), fc.record({ a: answer, b: answer, c: answer }));
  await fc.assert(
    fc.property(fc.array(phase, { minLength: 1, maxLength: 5 }), (phases) => {
      const run = play();
      for (const [seconds, answers] of phases) run(seconds, answers);
      const [, last = {}] = phases.at(-1) ?? [];
      run(3600, last);
      const sent = run(10, last);
      for (const [request, kind] of Object.entries(last))
        assert.ok(kind === 'ok' ? sent[request]?.length === 10 : (sent[request]?.length ?? 0) <= 1, request);
    }),
    { numRuns: 50 },
  );
});

test('a handshake that succeeds again ends the pause of the other logins at that server, unless their password is refused', () => {
  const gate = new Gate();
  const refusedAt = (address: string, user: string, kind: 'handshake' | 'login') => {
    const attempts = gate.attempts(address, { authorization: user, tls: null });
    attempts.refused('it', { kind, error: kind }, 0);
    return attempts;
  };
  const others = [
    refusedAt('db:3306', 'writer', 'handshake'),
    refusedAt('db:3306', 'stranger', 'login'),
    refusedAt('db:33060', 'writer', 'handshake'),
  ];
  refusedAt('db:3306', 'reader', 'handshake').accepted('it');
  assert.deepEqual(
    others.map((attempts) => attempts.standing('it', 1)?.kind),
    [undefined, 'login', 'handshake'],
  );
});

test('each kind of refusal has its waits, and short ones where the request has worked', () => {
  const passing = [0, 2, 7, 17, 37, 57];
  for (const [kind, never, after] of [
    ['passing', passing, passing],
    ['absent', [0, 30, 90, 210, 450, 750], passing],
    ['denied', [0, 30, 90, 210, 450, 750], passing],
    ['cancelled', [0, 1, 11, 31, 71, 131], [0, 1, 11, 31, 71, 131]],
  ] as const) {
    const run = play();
    assert.deepEqual(run(1000, { a: kind }).a?.slice(0, 6), never, kind);
    run(300, { a: 'ok' });
    assert.deepEqual(run(1000, { a: kind }).a?.slice(0, 6), after, kind);
  }
});

test('a request that fails in another way after its wait is no longer held back', () => {
  const attempts = new Gate().attempts('a:1', null);
  attempts.refused('a', { kind: 'passing', error: '429' }, 0);
  assert.deepEqual(
    [1999, 2000, 2001].map((at) => attempts.standing('a', at)?.error),
    ['429', undefined, undefined],
  );
});

test('a caller learns why and how long its request is held back, and can end that wait once', () => {
  const attempts = new Gate().attempts('a:1', null);
  const run = play(attempts);
  run(120, { a: 'handshake', b: 'handshake' });
  const holds: Hold[] = [];
  attempts.standing('a', 120_000, { cluster: 'c', onHold: (hold, end) => (holds.push(hold), end()) });
  assert.deepEqual(
    holds.map(({ reason, remainingMs }) => [reason, remainingMs > 100_000]),
    [['ban', true]],
  );
  assert.deepEqual(run(200, { a: 'handshake', b: 'handshake' }), { a: [0], b: [] });
});

test('a check waits long only after a refused password', () => {
  const kindOf = (status: number, authorization: string | null) =>
    asRefusalOfCheck(refusalBy(status, 'no') ?? assert.fail(), { authorization, tls: null }).kind;
  assert.deepEqual(
    [kindOf(401, 'Basic x'), kindOf(403, 'Basic x'), kindOf(401, null)],
    ['login', 'passing', 'passing'],
  );
});

test('requests that are refused together don’t lengthen the first wait', () => {
  const attempts = new Gate().attempts('a:1', null);
  for (const request of 'abcdef') attempts.refused(request, { kind: 'login', error: 'no' }, 0);
  assert.equal(attempts.standing('a', 2000), null);
  assert.notEqual(attempts.standing('b', 4000), null, 'one login is under way already');
});

test('a rare request holds up no handshake, and a login for a minute at most', () => {
  for (const [kind, longest] of [
    ['handshake', 922],
    ['login', 960],
  ] as const) {
    const run = play();
    run(2, { often: kind, rare: kind });
    const { often = [] } = run(3000, { often: kind });
    assert.equal((often[9] ?? 0) - (often[8] ?? 0), longest, kind);
  }
});

test('a check that got through without logging in lets no new request try a refused login', () => {
  const attempts = new Gate().attempts('a:1', null);
  attempts.refused('read', { kind: 'login', error: 'no' }, 0);
  attempts.accepted('connect', true);
  assert.notEqual(attempts.standing('version', 100), null);
  assert.equal(attempts.standing('connect', 100), null);
});
