import assert from 'node:assert/strict';
import { test } from 'node:test';

import { CLIENT_ENDPOINT } from '#lib/model/targets/client-check.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { planOf } from '../plan.ts';
import { createAdmission } from './admission.ts';
import { runningOf } from './running.ts';
import type { Running } from './running.ts';

const loaded = loadConfig(
  'clusters: [{ name: kv, system: raft, members: [{ node: n, address: "h:1" }] }]',
  'q.yml',
);
assert.ok(loaded.ok);
const { probes } = planOf(loaded.config, {
  discovered: new Map(),
  pushed: new Map(),
  without: new Set(),
  found: () => null,
  leader: () => null,
});

const entries = (count: number, endpoint: string, state: Partial<Running> = {}): Running[] =>
  Array.from({ length: count }, () => ({
    ...runningOf(probes.find((spec) => spec.endpoint === endpoint) ?? assert.fail(endpoint)),
    ...state,
  }));

const start = () => {
  const admission = createAdmission();
  const send = (all: readonly Running[], isFresh = false): number =>
    all.filter((entry) => admission.admits(entry, false, isFresh)).length;
  const turn = (at: number): Running[] => [
    ...admission.turn(at).filter((entry) => admission.admits(entry, true, false)),
  ];
  turn(0);
  return { admission, send, turn };
};

test('when a zone fails, its members are reconnected a few at a time, and the others are probed as usual', () => {
  const { send, turn } = start();
  assert.equal(send(entries(100, 'liveness', { isClosed: true })), 40);
  assert.equal(send(entries(500, 'status')), 500);
  assert.deepEqual(
    [50, 100, 150].map((at) => turn(at).length),
    [40, 20, 0],
  );
});

test('a refusal is confirmed before the other probes that wait, over a new connection', () => {
  const { send, turn } = start();
  send([
    ...entries(50, 'status', { isClosed: true, refusedAt: 0 }),
    ...entries(100, 'liveness', { isClosed: true }),
  ]);
  const refused = entries(1, 'liveness', { isClosed: true, refusedAt: 0 });
  assert.equal(send(refused, true), 0);
  const [first, second] = turn(50);
  assert.equal(first, refused[0]);
  assert.equal(first?.freshNext, true);
  assert.equal(second?.spec.endpoint, 'liveness');
});

test('late turns get fewer of them, but never none', () => {
  const { send, turn } = start();
  send(entries(1000, 'liveness', { isClosed: true }));
  assert.deepEqual(
    [100, 200, 300, 350, 400].map((at) => turn(at).length),
    [20, 10, 10, 15, 20],
  );
});

test('once a reconnection has succeeded, the other members need not wait for theirs', () => {
  const { admission, send, turn } = start();
  admission.noteReconnected(10);
  assert.equal(send(entries(500, 'status', { isClosed: true })), 500);
  turn(2000);
  assert.equal(send(entries(500, 'status', { isClosed: true })), 20);
});

test('a client read waits from the first time that it was due until it is sent', () => {
  const { admission, send, turn } = start();
  const reads = entries(70, CLIENT_ENDPOINT);
  send(reads);
  turn(5000);
  send(reads.slice(60));
  assert.equal(admission.queuedMs(6000), 6000);
  turn(6000);
  assert.equal(admission.queuedMs(6000), 0);
});
