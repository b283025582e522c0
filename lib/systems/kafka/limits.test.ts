import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { reportedBy } from '../testdata/reported-limits.ts';
import { responding } from '../testdata/responses.ts';
import { kafka } from './kafka.ts';
import { client } from './network/client.ts';
import { startKafkaNode } from './testdata/kafka-node.ts';
import type { KafkaState } from './testdata/kafka-node.ts';

const start = async (state: Partial<KafkaState>) => {
  const { port, logDirReads } = await startKafkaNode({ role: 'broker', ...state });
  const place = { host: '127.0.0.1', port, others: [], isTls: false, access: OPEN_ACCESS };
  const readAt = async (seconds: number): Promise<Partial<ClientResult> | undefined> => {
    const ending = new AbortController();
    return client
      .read?.({
        target: { kind: 'client', system: 'kafka', ...place, write: null, fallback: null },
        clock: { wall: () => 0, mono: () => 1000 * seconds },
        connector: createConnector(),
        signal: ending.signal,
      })
      .finally(() => ending.abort());
  };
  return { readAt, logDirReads };
};

const roomy = { path: '/a', total: 1000, usable: 900, topics: { huge: [99] } };
const ROOMY = { resource: 'disk', part: '/a', free: 900, allowed: 1000 };

test('every 30 s, the read check asks a broker for its disks, but not for its partitions', async () => {
  const { readAt, logDirReads } = await start({ disks: [roomy], offlineLogs: ['/failed'] });
  assert.deepEqual(await readAt(0), { did: 'connect', reported: { limits: [ROOMY] } });
  assert.deepEqual(await readAt(20), { did: 'connect' });
  await readAt(30);
  assert.equal(logDirReads(), 2);
});

test('the largest topic is named on a disk that is half full', async () => {
  const full = { path: '/b', total: 100, usable: 10, topics: { audit: [40], orders: [25, 20] } };
  const { readAt } = await start({ disks: [roomy, full] });
  await readAt(0);
  assert.deepEqual((await readAt(30))?.reported?.limits, [
    { resource: 'disk', part: '/b', free: 10, allowed: 100 },
    ROOMY,
    { resource: 'disk', part: 'orders', holder: 'topic', held: 45 },
  ]);
});

test('a broker that denies it passes the check, and is asked ever more rarely', async () => {
  const { readAt, logDirReads } = await start({ disks: null });
  for (const seconds of [0, 30, 60, 90, 120, 150, 180, 210])
    assert.deepEqual(await readAt(seconds), { did: 'connect' });
  assert.equal(logDirReads(), 4);
});

test('a topic with one replica is a risk, unless it is exempt or there is only one broker', () => {
  const risksOf = (...partitions: object[]) =>
    reportedBy(
      kafka,
      responding((_i, request) =>
        request === 'partitions' ? { partitions } : { role: 'leader', leaderId: 'n1', leaderEpoch: 1 },
      ),
    ).risks;
  const single = { id: 'a-0', leader: 1, replicas: 1, inSync: 1, replicaIds: '1' };
  const double = { ...single, id: 'b-0', replicas: 2, replicaIds: '1 2' };
  assert.deepEqual(risksOf(single, double), ['single-copy']);
  assert.deepEqual(risksOf({ ...single, isExempt: true }, double), []);
  assert.deepEqual(risksOf(single, { ...single, id: 'c-0' }), []);
});
