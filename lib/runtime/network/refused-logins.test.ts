import assert from 'node:assert/strict';
import { test } from 'node:test';

import fc from 'fast-check';

import { createLogins, LoginAttempts } from './refused-logins.ts';
import type { Refusal } from './refused-logins.ts';

type Answer = Refusal['kind'] | 'ok';

/** Offers each request once a second. */
const play = (attempts = new LoginAttempts()) => {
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

test('a handshake that the server counts never reaches its limit of 100', () => {
  const attempts = new LoginAttempts();
  let count = 0;
  for (let at = 0; at < 365 * 86_400_000; at += 600_000) {
    if (attempts.standing('a', at) !== null) continue;
    attempts.refused('a', { kind: 'handshake', error: 'bad certificate' }, at);
    count += 1;
  }
  assert.ok(count > 10 && count < 30, String(count));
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
  const logins = createLogins();
  const as = (authorization: string) => ({ authorization, tls: null });
  play(logins.at('a:1', as('old')))(600, { a: 'login' });
  const isPaused = (address: string, login: string) =>
    logins.at(address, as(login)).standing('a', 600_000) !== null;
  assert.deepEqual(
    [isPaused('a:1', 'old'), isPaused('a:2', 'old'), isPaused('a:1', 'new')],
    [true, false, false],
  );
  logins.retry();
  assert.equal(isPaused('a:1', 'old'), false);
});

test('after any history, every request that the server accepts gets through', () => {
  const answer = fc.constantFrom<Answer>('ok', 'login', 'permission');
  const phase = fc.tuple(fc.integer({ min: 1, max: 100 }), fc.record({ a: answer, b: answer, c: answer }));
  fc.assert(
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
  const logins = createLogins();
  const refusedAt = (address: string, user: string, kind: 'handshake' | 'login') => {
    const attempts = logins.at(address, { authorization: user, tls: null });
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
