import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Moment } from '#lib/detection/service/testdata/replay.ts';
import type { Ms } from '#lib/model/time.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { levelsIn, simulate } from '../testdata/simulate.ts';
import type { Simulation } from '../testdata/simulate.ts';
import { patroni } from './patroni.ts';

interface Story extends Pick<Simulation, 'serve' | 'killed' | 'settings'> {
  /** Who holds the lock. */
  readonly holder?: (tMs: Ms) => string | null;
  readonly position?: (member: string, tMs: Ms) => number;
  readonly state?: (member: string, tMs: Ms) => string;
  /** As `/cluster` shows it. */
  readonly lag?: number;
  /** From 0 on, no packet of ours reaches this member. */
  readonly blocked?: string;
  /** From then on, `/cluster` is missing, which makes Quorate plan its requests anew. */
  readonly replanAt?: Ms;
  readonly onRequest?: (authorization: string | null) => void;
}

const play = ({
  holder = () => 'n1',
  position = () => 1,
  state = () => 'running',
  lag = 0,
  blocked,
  replanAt = Infinity,
  onRequest,
  ...rest
}: Story) =>
  simulate(patroni, {
    port: 8008,
    endMs: 25_000,
    ...rest,
    respond: (member, target, tMs) => {
      assert.ok(target.kind === 'http');
      onRequest?.(target.access.authorization);
      if (member === blocked && tMs >= 0) return { afterMs: Infinity, accepted: false };
      const leads = member === holder(tMs);
      const members = ['n1', 'n2', 'n3']
        .filter((name) => tMs < (rest.killed?.[name] ?? Infinity))
        .map((name) => {
          const host = `10.77.0.${name[1]}`;
          return {
            name,
            host,
            port: 5432,
            api_url: `http://${host}:8008/patroni`,
            lag,
            role: name === holder(tMs) ? 'leader' : 'replica',
          };
        });
      const xlog = { [leads ? 'location' : 'replayed_location']: position(member, tMs) };
      const own = { role: leads ? 'master' : 'replica', state: state(member, tMs), timeline: 1, xlog };
      const bodies: Record<string, object> = { '/leader': own, '/cluster': { members } };
      const { pathname } = new URL(target.url);
      if (pathname === '/cluster' && tMs >= replanAt) return { outcome: 'http-status', status: 404 };
      return {
        status: pathname === '/leader' && !leads ? 503 : 200,
        body: JSON.stringify(bodies[pathname] ?? {}),
      };
    },
  });

const last = (moments: readonly Moment[]) => moments.at(-1)?.cluster.status ?? assert.fail();
const failover = (tMs: Ms): string => (tMs < 0 ? 'n1' : 'n2');

test('a primary that runs on without Patroni is a split, even if that died before our start', () => {
  for (const at of [0, -60_000]) {
    const { sentence, splitLeaders } = last(
      play({
        killed: { n1: at },
        holder: (tMs) => failover(tMs - at),
        serve: ({ host }, tMs) => ({
          outcome: 'ok',
          did: 'read',
          isWritable: host === '10.77.0.1' || (host === '10.77.0.2' && tMs >= at),
        }),
      }),
    );
    assert.deepEqual([sentence.code, splitLeaders], ['verdict.split', ['n1', 'n2']]);
  }
});

test('without a login, the verdict says that it may still accept writes', () => {
  const { why } = last(
    play({ killed: { n1: 0 }, holder: failover, serve: () => ({ outcome: 'ok', did: 'connect' }) }),
  );
  assert.deepEqual(why, { code: 'why.unfenced', params: { nodes: 'n1' } });
});

test('a switchover is no split, however late the old primary is asked again', () => {
  const moments = play({
    holder: failover,
    serve: ({ host }, tMs) => ({
      outcome: 'ok',
      did: 'read',
      isWritable: host.endsWith(failover(tMs).slice(1)),
      durationMs: host === '10.77.0.1' ? 2900 : 1,
    }),
  });
  assert.ok(moments.every(({ cluster }) => cluster.status.splitLeaders === undefined));
});

test('PostgreSQL out of our reach is no news, but one that turns clients away is', () => {
  const closed = { outcome: 'unreachable', did: 'read', error: 'no' } as const;
  assert.deepEqual(levelsIn(play({ serve: () => closed })), ['healthy']);
  assert.deepEqual(levelsIn(play({ serve: () => ({ ...closed, isTurnedAway: true }) })), ['lost']);
});

test('replicas beyond maximum_lag_on_failover count neither in the margin nor for ok-to-stop', () => {
  // They have been behind from the start, so their lag in time is unknown.
  const moments = play({ position: (member) => (member === 'n1' ? 6e6 : 1) });
  assert.equal(last(moments).quorum?.margin.optimistic, 0);
  assert.deepEqual(moments.findLast(({ stops }) => stops !== null)?.stops?.allowed, ['n2', 'n3']);
});

test('replicas of a busy primary count, whatever lag /cluster shows', () => {
  assert.deepEqual(levelsIn(play({ lag: 1e8, position: (_member, tMs) => 1e9 + tMs * 1e4 })), ['healthy']);
});

test('the verdict says why nobody takes over', () => {
  for (const evidence of [{ lag: 6e6 }, { position: (member: string) => (member === 'n1' ? 6e6 : 1) }]) {
    const { why } = last(play({ ...evidence, killed: { n1: 0 }, holder: (tMs) => (tMs < 0 ? 'n1' : null) }));
    assert.deepEqual(why, { code: 'why.unpromotable', params: { nodes: 'n2, n3' } });
  }
});

test('a stopped PostgreSQL isn’t blamed on the configuration store', () => {
  for (const [state, cause] of [
    ['stopped', 'why.holder-stopped'],
    ['restart failed (start failed)', 'state.patroni.failed'],
  ] as const) {
    const { sentence, why } = last(
      play({ state: (member, tMs) => (member === 'n1' && tMs > 0 ? state : 'running') }),
    );
    assert.deepEqual([sentence.code, why?.code, why?.params.nodes], ['verdict.no-primary', cause, 'n1']);
  }
});

test('the write check looks for the primary at all members while that is out of reach', () => {
  const tried = new Set<string>();
  play({
    holder: () => 'n2',
    blocked: 'n2',
    replanAt: 3000,
    settings: { write_check: {} },
    serve: ({ host, others, seeksLeader = false, write }, tMs) => {
      if (write !== null && tMs > -10_000) tried.add([host, ...others, seeksLeader].join(' '));
      return { outcome: 'ok', did: write === null ? 'read' : 'write' };
    },
  });
  assert.deepEqual([...tried], ['10.77.0.2 false', '10.77.0.1 10.77.0.2:5432 10.77.0.3:5432 true']);
});

test('the REST API and PostgreSQL never get each other’s password', () => {
  const login = (username: string) => ({ basic_auth: { username, password: 'x' } });
  const sent = (settings: object): string[] => {
    const seen = new Set<string>();
    const note = (to: string, header: string | null): void =>
      void seen.add(`${to} ${atob(header?.slice(6) ?? '')}`);
    play({
      settings: { write_check: {}, ...settings },
      onRequest: (header) => note('api', header),
      serve: ({ access, port }) => {
        note(String(port), access.authorization);
        return { outcome: 'ok', did: 'read' };
      },
    });
    return [...seen].sort();
  };
  assert.deepEqual(sent(login('rest')), ['5432 ', 'api rest:x']);
  assert.deepEqual(sent({ postgresql: login('sql') }), ['5432 sql:x', 'api ']);
});

test('keys of one system are reported for another', () => {
  const loaded = loadConfig(
    'clusters: [{ name: a, system: etcd, seeds: [a:1], postgresql: {}, exempt_topics: [a] }]',
    null,
  );
  assert.match(JSON.stringify(loaded), /postgresql needs system: patroni.*exempt_topics needs system: kafka/);
});
