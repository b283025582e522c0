import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { Gate } from '#lib/runtime/network/gate/gate.ts';

import { withLoginPause } from './login-pause.ts';
import { Landing } from './probe-result.ts';
import { QueuedProber } from './queued-prober.ts';

type State = 'tls' | 'refused' | 'unreachable' | 'dropping' | 'frozen';

/** The heartbeat of a server that counts handshakes, after they have failed for five minutes. */
const start = () => {
  let now = 0;
  const clock = { wall: () => now, mono: () => now };
  const gate = new Gate();
  const server = { state: 'tls' as State, handshakes: 0 };
  const probe = (_fresh: boolean, done: (answer: ProbeAnswer) => void) => {
    const { state } = server;
    const landing = new Landing(clock, done);
    if (state === 'tls' || state === 'frozen') server.handshakes += 1;
    if (state !== 'dropping' && state !== 'frozen') landing.land(state, state);
    return { expire: () => landing.land('timeout', 'closed'), hasReachedServer: () => state !== 'dropping' };
  };
  const open = () =>
    withLoginPause(
      { probe, close: () => undefined },
      {
        ...{ clock, caller: undefined, attempts: gate.attempts('a:1', null), request: 'ping', standIn: null },
        refusalIn: ({ outcome }) => (outcome === 'tls' ? { kind: 'handshake', error: 'untrusted' } : null),
      },
    );
  const queue = () => gate.queue('a:1', clock);
  const prober = new QueuedProber({
    clock,
    queue,
    slot: 'heartbeat',
    url: 'ping',
    timeoutMs: 900,
    onReset: () => undefined,
    open,
  });
  const run = (seconds: number, state: State) => {
    const answers: ProbeAnswer[] = [];
    Object.assign(server, { state, handshakes: 0 });
    for (let i = 0; i < seconds; i += 1) {
      const flight = prober.probe(false, (answer) => answers.push(answer));
      now += 1000;
      flight.expire();
    }
    return answers;
  };
  run(300, 'tls');
  gate.endWaits();
  return { run, server, queue };
};

for (const [state, outcome] of [
  ['refused', 'refused'],
  ['unreachable', 'unreachable'],
  ['dropping', 'timeout'],
] as const)
  test(`${state}: a try without a connection is repeated, and the wait goes on when the server is back`, () => {
    const { run, server } = start();
    assert.deepEqual(
      run(10, state).map((each) => each.outcome),
      Array(10).fill(outcome),
    );
    run(300, 'tls');
    assert.equal(server.handshakes, 1);
  });

test('the timeout of a frozen server outranks its earlier refusal, and costs one handshake', () => {
  const { run, server } = start();
  assert.deepEqual(
    run(10, 'frozen').map((each) => each.outcome),
    Array(10).fill('timeout'),
  );
  assert.equal(server.handshakes, 1);
});

test('a failed handshake isn’t repeated as a refused login', () => {
  const { run, queue } = start();
  run(1, 'frozen');
  queue().release();
  assert.partialDeepStrictEqual(run(1, 'tls'), [{ error: 'untrusted', status: null }]);
});
