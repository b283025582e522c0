import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import type { Fence } from '#lib/storage/postgres/fence.ts';

import { LEASE_MS, statementOf } from '../role.ts';
import { createElection } from './election.ts';

/** Two replicas in virtual time. `lease.row` is null while its table is empty. */
const createPair = (t: TestContext) => {
  const { mock } = t.mock.method(console, 'error', () => undefined);
  let now = 0;
  const lease: { row: { holder: string | null; until: number } | null } = { row: { holder: null, until: 0 } };
  const start = (id: string) => {
    const fence: Fence = { timeline: 1, counter: 1 };
    const database = {
      name: t.name,
      leaseAgeMs: async () =>
        lease.row?.holder == null ? null : Math.max(0, LEASE_MS - lease.row.until + now),
      contend: async () => {
        const { row } = lease;
        if (row === null || (row.holder !== id && row.until > now)) return null;
        lease.row = { holder: id, until: now + LEASE_MS };
        return fence;
      },
      release: async () => void (lease.row &&= { holder: null, until: 0 }),
    };
    return createElection(
      id,
      database,
      () => undefined,
      () => now,
    );
  };
  const a = start('a');
  const b = start('b');
  /** @returns who may notify afterwards */
  const run = async (ms: number, running = [a, b], isConnected = true): Promise<string> => {
    for (const end = now + ms; now < end;)
      for (const election of running) {
        now += 500 / running.length;
        await election.turn();
        const others = running.filter((other) => isConnected && other !== election);
        election.step({
          kind: 'peers',
          askedAt: now,
          peers: others.map(({ state }) => statementOf(state(), now)),
        });
      }
    return running
      .filter(({ state }) => now < state().actsUntil)
      .map(({ state, office }) => `${state().id} ${now < state().soleUntil ? 'sole' : office().role}`)
      .join();
  };
  return { a, b, lease, run, logged: () => mock.calls.map((call) => call.arguments[0]).join() };
};

test('a standby waits for a leader that it can’t reach, until the lease ends', async (t) => {
  const { a, b, run } = createPair(t);
  assert.equal(await run(30_000, [a, b], false), 'a sole');
  assert.equal(b.isLeaseRenewed(), true);
  assert.equal(await run(4000, [b]), '');
  assert.equal(await run(1500, [b]), 'b sole');
});

test('the leader notifies without a gap while the lease is missing, and says why', async (t) => {
  const { b, lease, run, logged } = createPair(t);
  await run(2000);
  lease.row = null;
  for (let i = 0; i < 60; i += 1) assert.match(await run(500), /^a \w+$/);
  assert.match(logged(), /no replica leads/);
  assert.equal(await run(6000, [b]), 'b interim');
  lease.row = { holder: null, until: 0 };
  assert.equal(await run(500, [b]), 'b sole');
});

test('one replica notifies if a dead one has the lease for an hour', async (t) => {
  const { lease, run } = createPair(t);
  lease.row = { holder: 'gone', until: 3_600_000 };
  assert.equal(await run(8000), 'a interim');
  assert.equal(await run(60_000), 'a interim');
});

test('a leader that can’t read its state notifies without it, and tries again', async (t) => {
  const { a, run, logged } = createPair(t);
  await run(2000);
  a.cannotRead('no such table');
  assert.equal(await run(15_000), 'a interim');
  assert.match(logged(), /no such table/);
  assert.equal(await run(6000), 'a sole');
  a.cannotRead('no such table');
  assert.equal(await run(35_000), 'a interim');
  assert.equal(await run(6000), 'a sole');
});

test('a leader that yields is replaced, also without the lease', async (t) => {
  for (const hasLease of [true, false]) {
    const { a, lease, run } = createPair(t);
    await run(2000);
    if (!hasLease) lease.row = null;
    await run(6000);
    a.step({ kind: 'checked', isFaulty: true });
    a.stepDown();
    assert.equal(await run(hasLease ? 500 : 6000), hasLease ? 'b sole' : 'b interim');
  }
});
