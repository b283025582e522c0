import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { ClientResultSchema, isUnanswered } from '#lib/model/targets/client-check.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { WRITE } from '#lib/systems/testdata/client-check.ts';

import { readError } from './client-attempt.ts';
import { createClientProber } from './client-probe.ts';

/** The outcome of a write that has these outcomes at the members, in the order in which they are tried. */
const outcomeOf = async (members: string, more: Partial<ClientTarget>): Promise<string> => {
  const outcomes = members.split(' ') as (ClientResult['outcome'] | 'silent')[];
  const resultAt = (port: number) => {
    const outcome = outcomes[port - 1] ?? assert.fail();
    return outcome === 'silent' ? ({ outcome: 'failed', error: 'no answer in time' } as const) : { outcome };
  };
  const others = outcomes.slice(1).map((_, i) => toHostPort(`127.0.0.1:${i + 2}`));
  const place = { host: '127.0.0.1', port: 1, others, isTls: false, access: OPEN_ACCESS, ...more };
  const prober = createClientProber(
    { kind: 'client', system: 'any', ...place, write: WRITE, fallback: null },
    async () => async (attempt) => resultAt(attempt.target.port),
    () => assert.fail(),
    { clock: systemClock, connector: createConnector(), onReset: () => undefined },
  );
  const { result } = await new Promise<ProbeAnswer>((done) => void prober.probe(false, done));
  const parsed = ClientResultSchema.parse(result);
  return isUnanswered(parsed) ? 'silent' : parsed.outcome;
};

test('one member’s denial hides no failed write, unless that member leads', async () => {
  for (const [members, ifFirstLeads, otherwise] of [
    ['failed failed failed denied', 'failed', 'failed'],
    ['failed denied failed', 'failed', 'failed'],
    ['denied failed failed', 'denied', 'failed'],
    ['unreachable denied failed', 'unreachable', 'unreachable'],
    ['unreachable failed denied', 'unreachable', 'unreachable'],
    ['unreachable denied', 'denied', 'denied'],
    ['denied unreachable', 'denied', 'denied'],
    ['denied unreachable failed', 'denied', 'failed'],
    ['failed unreachable denied', 'failed', 'failed'],
    ['denied failed ok', 'ok', 'ok'],
  ] as const)
    assert.deepEqual(
      [await outcomeOf(members, { isLeader: true }), await outcomeOf(members, {})],
      [ifFirstLeads, otherwise],
      members,
    );
});

test('a replica’s refusal counts only once all members that may be the primary have answered', async () => {
  for (const [members, withOneWriter, otherwise] of [
    ['failed unreachable failed', 'unreachable', 'failed'],
    ['failed failed silent', 'silent', 'failed'],
    ['denied failed unreachable', 'unreachable', 'failed'],
    ['failed failed failed', 'failed', 'failed'],
    ['unreachable denied', 'denied', 'denied'],
    ['failed unreachable ok', 'ok', 'ok'],
  ] as const)
    assert.deepEqual(
      [await outcomeOf(members, { seeksLeader: true }), await outcomeOf(members, {})],
      [withOneWriter, otherwise],
      members,
    );
});

test('a renewed check takes the place of one that hangs', async () => {
  const connector = createConnector();
  const place = { host: '127.0.0.1', port: 1, others: [], isTls: false, access: OPEN_ACCESS };
  const sent: AbortSignal[] = [];
  const prober = createClientProber(
    { kind: 'client', system: 'any', ...place, write: null, fallback: { kind: 'tcp', ...place } },
    async () =>
      async ({ signal, keepOpen }) => {
        keepOpen?.(() => ({}));
        return sent.push(signal) <= 2 ? new Promise(() => undefined) : {};
      },
    () => assert.fail(),
    { clock: systemClock, connector, onReset: () => undefined },
  );
  const check = async (isRenewed: boolean): Promise<string> => {
    const answered = Promise.withResolvers<ProbeAnswer>();
    const flight = prober.probe(isRenewed, answered.resolve);
    await setImmediate();
    flight.expire();
    return (await answered.promise).outcome;
  };
  assert.deepEqual(
    [await check(false), await check(false), await check(false), await check(true)],
    ['unreachable', 'unreachable', 'unreachable', 'ok'],
  );
  assert.deepEqual(
    sent.map(({ aborted }) => aborted),
    [true, true, true],
  );
});

test('a denied check isn’t repeated, unless a certificate had expired', async () => {
  const place = { host: '127.0.0.1', port: 1, others: [], isTls: false, access: OPEN_ACCESS };
  const secondAfter = async (error: string): Promise<string> => {
    const results: Partial<ClientResult>[] = [{ outcome: 'denied', error }, {}];
    const prober = createClientProber(
      { kind: 'client', system: 'any', ...place, write: null, fallback: null },
      async () => async () => results.shift() ?? assert.fail(),
      () => assert.fail(),
      { clock: systemClock, connector: createConnector(), onReset: () => undefined },
    );
    const check = () => new Promise<ProbeAnswer>((done) => void prober.probe(false, done));
    await check();
    return (await check()).outcome;
  };
  assert.equal(await secondAfter('permission denied'), 'unreachable');
  assert.equal(await secondAfter('certificate has expired'), 'ok');
});

test('a passing refusal is no failure, and hides the outage after it for seconds at most', async () => {
  const place = { host: '127.0.0.1', port: 1, others: [], isTls: false, access: OPEN_ACCESS };
  for (const status of [429, 502]) {
    let now = 0;
    const prober = createClientProber(
      { kind: 'client', system: 'any', ...place, write: null, fallback: null },
      async () => () => Promise.reject(readError(now === 0 ? status : 500)),
      () => assert.fail(),
      { clock: { wall: () => now, mono: () => now }, connector: createConnector(), onReset: () => undefined },
    );
    const outcomes = [];
    for (; now <= 3000; now += 1000) {
      const { result } = await new Promise<ProbeAnswer>((done) => void prober.probe(false, done));
      outcomes.push(ClientResultSchema.parse(result).outcome);
    }
    assert.deepEqual(outcomes, ['denied', 'denied', 'failed', 'failed']);
  }
});
