import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';
import { etcd } from '#lib/systems/etcd/etcd.ts';
import { raft } from '#lib/systems/generic/generic.ts';
import { patroni } from '#lib/systems/patroni/patroni.ts';
import type { System } from '#lib/systems/system.ts';
import { between, levelsIn, simulate } from '#lib/systems/testdata/simulate.ts';

import type { Reply } from './testdata/replay.ts';

type Fault = (member: string, path: string, tMs: Ms) => Partial<Reply> | null | undefined;

const etcdStatus = (member: string, raftTerm = '2'): string =>
  JSON.stringify({ header: { member_id: member.slice(1) }, leader: '1', raftTerm, raftIndex: '5' });

const bodyOf = (member: string, path: string): string => {
  const isLeader = member === 'n1';
  const members = [1, 2, 3].map((i) => ({ name: `n${i}`, api_url: `http://10.77.0.${i}:80/patroni` }));
  if (path === '/v3/maintenance/status') return etcdStatus(member);
  if (path === '/metrics')
    return `raft_state{state="${isLeader ? 'leader' : 'follower'}"} 1\nraft_term 2\nraft_leader_info{leader="n1"} 1\n`;
  if (path === '/cluster') return JSON.stringify({ members });
  if (path === '/leader')
    return JSON.stringify({
      patroni: { name: member },
      state: 'running',
      role: isLeader ? 'primary' : 'replica',
      timeline: 1,
    });
  return JSON.stringify({ state: isLeader ? 'leader' : 'follower', leader: 'n1', term: 2 });
};

/** Watches three members for 90 s, with a fault from 0 on, and counts their requests. */
const watch = (system: System, fault?: Fault, killed: Record<string, Ms> = {}) => {
  const requests: { member: string; path: string; tMs: Ms }[] = [];
  let configAgeMs = 0;
  const moments = simulate(system, {
    port: 80,
    endMs: 90_000,
    killed,
    inspect: (state, now) => {
      const last = state.lastRead('simulated/n2/config');
      if (last !== undefined) configAgeMs = Math.max(configAgeMs, Date.UTC(2026, 0, 1) + now - last.at);
    },
    serve: ({ host }, tMs) => {
      requests.push({ member: `n${host.at(-1)}`, path: 'client', tMs });
      return { outcome: 'ok', did: 'read' };
    },
    respond: (member, target, tMs) => {
      const path = target.kind === 'http' ? new URL(target.url).pathname : '';
      requests.push({ member, path, tMs });
      const reply = tMs < 0 ? undefined : fault?.(member, path, tMs);
      const status = path === '/leader' && member !== 'n1' ? 503 : 200;
      return reply === null ? null : { body: bodyOf(member, path), status, ...reply };
    },
  });
  const count = (member: string, fromMs: Ms, toMs: Ms, path?: string): number =>
    requests.filter(
      (each) =>
        each.member === member && each.tMs >= fromMs && each.tMs < toMs && each.path === (path ?? each.path),
    ).length;
  const statesOf = (member: string, fromMs = 0) =>
    new Set(between(moments, fromMs).map(({ nodes }) => nodes.get(member)?.status.state));
  return { moments, count, statesOf, configAgeMs };
};

test('a calm member of etcd or Raft gets 1.5 requests a second at most', () => {
  for (const system of [etcd, raft]) {
    const { count, moments } = watch(system);
    assert.deepEqual(levelsIn(moments), ['healthy']);
    for (const member of ['n1', 'n2', 'n3']) {
      const perSecond = count(member, 0, 60_000) / 60;
      assert.ok(perSecond >= 1 && perSecond <= 1.5, `${system.id} ${member}: ${perSecond}`);
    }
  }
});

test('a status that is missing is tried rarely, and read again once it is back', () => {
  const { count } = watch(raft, (_member, path, tMs) =>
    path === '/status' && tMs < 40_000 ? { outcome: 'http-status', status: 404 } : undefined,
  );
  assert.ok(count('n2', 20_000, 40_000) / 20 <= 1.5);
  assert.deepEqual(
    [count('n2', 20_000, 40_000, '/metrics'), count('n2', 85_000, 90_000, '/metrics')],
    [20, 0],
  );
});

test('a closed connection, a late answer or a new term brings the fast pace to the whole cluster, for a while', () => {
  const STATUS = '/v3/maintenance/status';
  for (const [cause, { count }] of Object.entries({
    closed: watch(etcd, undefined, { n3: 0 }),
    late: watch(etcd, (member, _path, tMs) => (member === 'n3' && tMs < 1000 ? { afterMs: 400 } : undefined)),
    term: watch(etcd, (member, path) => (path === STATUS ? { body: etcdStatus(member, '3') } : undefined)),
  })) {
    assert.equal(count('n2', 3000, 13_000, STATUS), 20, cause);
    assert.equal(count('n2', 3000, 13_000, '/metrics'), 2, cause);
    assert.equal(count('n2', 50_000, 60_000, STATUS), 10, cause);
  }
});

test('a member whose status is slow, hangs or fails stays up by its own heartbeat', () => {
  for (const reply of [{ afterMs: 800 }, null, { outcome: 'http-status', status: 500 }] as const) {
    const { count, statesOf } = watch(raft, (member, path) =>
      member === 'n3' && path === '/status' ? reply : undefined,
    );
    assert.deepEqual(statesOf('n3'), new Set(['up']));
    assert.equal(count('n3', 10_000, 20_000, '/heartbeat'), 10);
    assert.equal(count('n2', 10_000, 20_000, '/heartbeat'), 2);
  }
});

test('a status doesn’t stand in for a heartbeat that fails', () => {
  const { statesOf } = watch(raft, (member, path) =>
    member === 'n3' && path === '/heartbeat' ? { outcome: 'http-status', status: 503 } : undefined,
  );
  assert.deepEqual(statesOf('n3', 12_000), new Set(['down']));
});

test('what all members share is read from one in turn, but from each while the cluster isn’t healthy', () => {
  const counts = ({ count }: ReturnType<typeof watch>) =>
    ['n1', 'n2'].map((member) => count(member, 30_000, 60_000, '/config'));
  const healthy = watch(patroni);
  assert.deepEqual(levelsIn(healthy.moments), ['healthy']);
  assert.deepEqual(counts(healthy), [2, 2]);
  assert.ok(healthy.configAgeMs > 0 && healthy.configAgeMs <= 5000, 'each member gets every response');
  assert.deepEqual(counts(watch(patroni, undefined, { n3: 0 })), [6, 6]);
});

test('a shared request that hangs at one member is sent to the others at once', () => {
  let hungAt = Infinity;
  const { count } = watch(patroni, (_member, path, tMs) => {
    if (path !== '/config') return undefined;
    hungAt = Math.min(hungAt, tMs);
    return { afterMs: Infinity };
  });
  const asked = ['n1', 'n2', 'n3'].map((member) => count(member, hungAt, hungAt + 2500, '/config'));
  assert.deepEqual(asked, [1, 1, 1]);
});
