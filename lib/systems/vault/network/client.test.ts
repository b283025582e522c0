import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { serve } from '#lib/engine/testdata/servers.ts';
import { eventually } from '#bench/harness/wait.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { WriteCheck } from '#lib/model/targets/client-check.ts';
import { portOf, toHostPort } from '#lib/model/targets/host-port.ts';
import type { Ms } from '#lib/model/time.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';
import { outcomeOf, scriptedServer } from '#lib/systems/testdata/scripted-server.ts';

import { client } from './client.ts';

const system = 'vault';
const newToken = (): Access => ({ ...OPEN_ACCESS, authorization: `Bearer ${randomUUID()}` });

test('the read needs no token, and names the audit device', async (t) => {
  for (const [status, text, expected] of [
    [200, '', 'ok'],
    [500, 'internal error', 'failed: internal error, as when no audit device can be written'],
    [
      500,
      '1 error occurred:\n\t* internal error\n\n',
      'failed: internal error, as when no audit device can be written',
    ],
    [503, 'Vault is sealed', 'failed: it is sealed'],
    [429, 'request path "x": rate limit quota exceeded', 'denied: a rate limit quota rejects the check'],
    [404, '', 'denied: it answered 404'],
  ] as const) {
    const { port, requests } = await scriptedServer(t, () => [status, { errors: [text] }]);
    assert.equal(outcomeOf(await checkOnce({ system, port, access: newToken() })), expected);
    assert.equal(requests[0]?.authorization, undefined);
  }
});

test('the write goes to the cubbyhole of its token, and isn’t sent without one', async (t) => {
  const { port, requests } = await scriptedServer(t, (line) => [line.startsWith('PUT') ? 204 : 403, '']);
  assert.equal(
    outcomeOf(await checkOnce({ system, port, write: WRITE })),
    'denied: the write check needs a token',
  );
  const access = newToken();
  assert.equal(outcomeOf(await checkOnce({ system, port, access, write: WRITE })), 'ok');
  assert.deepEqual(
    [requests[0]?.line, requests[0]?.authorization],
    ['PUT /v1/cubbyhole/quorate/write-check', access.authorization],
  );
});

test('a standby that redirects confirms no read, and is no fault of the write check', async (t) => {
  const { port } = await scriptedServer(t, () => [307, '']);
  assert.deepEqual(await checkOnce({ system, port }), { outcome: 'ok', did: 'connect' });
  assert.equal((await checkOnce({ system, port, access: newToken(), write: WRITE })).outcome, 'failed');
});

test('a request that hangs stays open only at the active node, and a standby gets no third write', async (t) => {
  let arrived = 0;
  const server = await serve(() => void (arrived += 1));
  t.after(() => server.stop());
  const port = portOf(toHostPort(server.address), 0);
  const connector = createConnector();
  const access = newToken();
  const place = { host: '127.0.0.1', port };
  const timeOut = async (isLeader: boolean, write: WriteCheck | null): Promise<void> => {
    const timeout = new AbortController();
    const target = {
      kind: 'client',
      system,
      ...place,
      isLeader,
      others: [],
      isTls: false,
      access,
      write,
      fallback: null,
    } as const;
    let isKept = false;
    const before = arrived;
    const request = (write === null ? client.read : client.write) ?? assert.fail();
    const keepOpen = (): void => void (isKept = true);
    const ended = assert.rejects(
      request({ target, clock: systemClock, connector, signal: timeout.signal, keepOpen }),
    );
    await eventually('it arrives', () => arrived > before);
    timeout.abort();
    await ended;
    assert.equal(isKept, isLeader);
  };
  for (const write of [null, WRITE]) for (const isLeader of [true, false]) await timeOut(isLeader, write);
  await timeOut(false, WRITE);
  assert.equal(
    outcomeOf(await checkOnce({ system, port, access, write: WRITE }, systemClock, connector)),
    'failed: no answer in time',
  );
  assert.equal(arrived, 5);
});

/** Runs a read at each of these times. @returns those at which it asked for a renewal */
const renewalsAt = async (
  t: TestContext,
  times: readonly Ms[],
  renewable: boolean,
  status = 200,
): Promise<Ms[]> => {
  let now = 0;
  const renewals: Ms[] = [];
  const { port } = await scriptedServer(t, (line) => {
    if (line !== 'POST /v1/auth/token/renew-self') return [200, { data: { renewable } }];
    renewals.push(now);
    return [status, status === 200 ? { auth: { lease_duration: 90 } } : { errors: [] }];
  });
  const access = newToken();
  for (now of times)
    assert.equal(
      outcomeOf(await checkOnce({ system, port, access }, { mono: () => now, wall: () => now })),
      'ok',
    );
  return renewals;
};

test('a token is renewed after a third of its lifetime, if it can be', async (t) => {
  const times = [0, 5000, 29_000, 30_000, 31_000];
  assert.deepEqual(await renewalsAt(t, times, true), [0, 30_000]);
  assert.deepEqual(await renewalsAt(t, times, false), []);
  assert.deepEqual(await renewalsAt(t, times, true, 500), [0, 29_000], 'a failure is tried again soon');
  assert.deepEqual(await renewalsAt(t, times, true, 403), [0], 'a denial isn’t');
});
