import assert from 'node:assert/strict';
import { test } from 'node:test';

import { explained } from '#lib/diagnosis/summary/testdata/explained.ts';

import { nats } from './nats.ts';

const [EARLIER, LATER] = ['2027-01-01T00:00:00Z', '2027-01-02T00:00:00Z'];
const FULL = { messages: 213, first_seq: 1, first_ts: EARLIER, last_seq: 213, last_ts: EARLIER };
const EMPTY = { messages: 0, first_seq: 0, last_seq: 0 };

interface Change {
  /** Null: it is gone. */
  readonly stream: (tMs: number) => object | null;
  readonly isRestart?: boolean;
  readonly isAlone?: boolean;
  readonly health?: object;
}

/** What is said after the stream on `n1` has changed at 0. */
const after = ({ stream, isRestart = true, isAlone = false, health = { status: 'ok' } }: Change): string =>
  explained(
    {
      members: isAlone ? 1 : 3,
      endMs: 20_000,
      respond: (member, target, tMs) => {
        const path = 'url' in target ? new URL(target.url).pathname : '';
        const isChanged = member === 'n1' && tMs > 3000;
        const jetstream = isAlone
          ? { config: { max_storage: 1 } }
          : { meta: { leader: 'n2', cluster_size: 3 } };
        if (path === '/varz') return { body: JSON.stringify({ server_name: member, jetstream }) };
        if (path === '/healthz') return { body: JSON.stringify(isChanged ? health : { status: 'ok' }) };
        if (path !== '/jsz') return { outcome: 'http-status', status: 404 };
        const changes = isChanged ? stream(tMs) : {};
        const orders = { name: 'orders', created: EARLIER, cluster: { leader: 'n1' }, state: FULL };
        const held =
          member === 'n1' && changes !== null
            ? [{ ...orders, config: { storage: 'memory' }, ...changes }]
            : [];
        const server = { server_id: isChanged && isRestart ? 'second' : 'first', now: tMs };
        return {
          body: JSON.stringify({ ...server, account_details: [{ name: 'shop', stream_detail: held }] }),
        };
      },
    },
    nats,
    8222,
  ).last;

const LOST = /^n1 restarted, and came back without messages of shop orders\..* file storage/;

test('a stream that comes back with an earlier sequence has lost messages', () => {
  assert.match(after({ stream: () => ({ state: EMPTY }) }), LOST);
  assert.match(after({ stream: (tMs) => (tMs < 10_000 ? null : { state: EMPTY }) }), LOST);
});

test('so has one that was filled again, and one that a single server kept in memory', () => {
  assert.match(after({ stream: () => ({ state: { ...FULL, first_ts: LATER, last_seq: 500 } }) }), LOST);
  assert.match(after({ stream: () => null, isAlone: true }), LOST);
});

test('a purge, a new stream of that name, and a replica that catches up lose nothing', () => {
  const purged = { ...FULL, messages: 0, first_seq: 214 };
  const following = { leader: 'n2', replicas: [{ name: 'n2', active: 1 }] };
  const leading = { leader: 'n1', replicas: [{ name: 'n2', active: 1 }] };
  for (const change of [
    { stream: () => ({ state: purged }) },
    { stream: () => ({ state: EMPTY, created: LATER }) },
    { stream: () => ({ state: EMPTY }), isRestart: false },
    { stream: () => ({ state: EMPTY, cluster: following }) },
    { stream: (tMs: number) => ({ state: tMs <= 6000 ? EMPTY : FULL, cluster: leading }) },
  ])
    assert.doesNotMatch(after(change), /without messages/);
});

test('the reason of a failed health check is quoted', () => {
  const health = { status: 'unavailable', error: 'JetStream stream is not current' };
  assert.match(
    after({ stream: () => ({}), isRestart: false, health }),
    /^n1 fails its own health check\..*JetStream stream is not current/,
  );
});
