import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { MemberSeen } from '#lib/model/clusters/reading.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import { postgresql } from '#lib/systems/postgresql/postgresql.ts';

import { createNeighbors } from './neighbors.ts';

interface Server {
  readonly self: string;
  readonly role?: string;
  readonly groupId?: string;
  readonly source?: string;
  readonly replicas?: readonly string[];
}

const entry = (id: string, more = {}): MemberSeen => ({
  id,
  otherId: null,
  name: null,
  isLearner: false,
  urls: [],
  peerUrls: [],
  ...more,
});

const setUp = (seeds: readonly string[], servers: Record<string, Server>) => {
  const asked: string[] = [];
  const time = { now: 0 };
  const listOf = (address: string): MemberSeen[] => {
    const { self, source, replicas = [] } = servers[address] ?? assert.fail(address);
    return [
      entry(address, { otherId: self }),
      ...(source ? [entry(source)] : []),
      ...replicas.map((id) => entry(id, { isLearner: true })),
    ];
  };
  const neighbors = createNeighbors(
    seeds.map(toHostPort),
    async (address) => {
      asked.push(address);
      if (servers[address] === undefined) return { ok: false, error: 'refused', groups: [] };
      const { self, role = 'follower', groupId = 'g' } = servers[address];
      return { ok: true, adapter: postgresql, self, fields: { role, groupId }, members: listOf(address) };
    },
    { mono: () => time.now },
  );
  let known: Awaited<ReturnType<typeof neighbors.explore>> | null = null;
  /** @param read the members that have just reported */
  const explore = async (...read: string[]) =>
    (known = await neighbors.explore(read.flatMap(listOf), known, 'g')).map(({ id }) => id).sort();
  return { explore, asked, time };
};

test('it follows sources and replicas, and keeps a seed that is down', async () => {
  const { explore } = setUp(['b:1', 'down:1'], {
    'b:1': { self: 'B', source: 'a:1' },
    'a:1': { self: 'A', role: 'leader', replicas: ['b:1', 'c:1', 'nothing:1'] },
    'c:1': { self: 'C', source: 'a:1' },
  });
  assert.deepEqual(await explore('b:1'), ['a:1', 'b:1', 'c:1', 'down:1']);
});

test('a guessed address doesn’t bring in another cluster, or a primary that only reads the log', async () => {
  const { explore, asked } = setUp(['a:1'], {
    'a:1': { self: 'A', role: 'leader', replicas: ['other:1', 'etl:1'] },
    'other:1': { self: 'O', groupId: 'h', source: 'its-primary:1' },
    'etl:1': { self: 'E', role: 'leader' },
  });
  assert.deepEqual([await explore('a:1'), asked], [['a:1'], ['other:1', 'etl:1']]);
});

test('a server has one address, and a name that follows the primary gives way after a failover', async () => {
  const a: Server = { self: 'A', role: 'leader', replicas: ['b:1'] };
  const servers: Record<string, Server> = { 'vip:1': a, 'a:1': a, 'b:1': { self: 'B', source: 'a:1' } };
  const { explore, time } = setUp(['vip:1'], servers);
  assert.deepEqual(await explore('vip:1'), ['b:1', 'vip:1']);
  servers['vip:1'] = servers['b:1'] = { self: 'B', role: 'leader', replicas: ['a:1'] };
  servers['a:1'] = { self: 'A2', source: 'b:1' };
  time.now = 60_000;
  assert.deepEqual(await explore('vip:1'), ['a:1', 'b:1']);
});

test('an address without an answer is tried ever more rarely', async () => {
  const { explore, asked, time } = setUp(['a:1'], { 'a:1': { self: 'A', replicas: ['nothing:1'] } });
  for (; time.now < 3_600_000; time.now += 1000) await explore('a:1');
  assert.equal(asked.length, 12);
});
