import assert from 'node:assert/strict';
import { test } from 'node:test';

import { statusOf } from '#lib/consensus/testdata/judged.ts';
import { cutOffIn } from '#lib/consensus/view/quorum/reach.ts';
import type { Moment } from '#lib/detection/service/testdata/replay.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import { etcd } from '#lib/systems/etcd/etcd.ts';
import { between, leadersIn, levelsIn, simulate } from '#lib/systems/testdata/simulate.ts';
import type { Simulation } from '#lib/systems/testdata/simulate.ts';

type Of<T> = (member: number, tMs: number) => T;
interface Fault extends Pick<Simulation, 'killed'> {
  /** Absent: there is no write check. */
  write?: Of<Partial<ClientResult>>;
  read?: Of<Partial<ClientResult>>;
  status?: Of<object>;
  metrics?: Of<string>;
  isHealthy?: Of<boolean>;
  isOffline?: (tMs: number) => boolean;
  address?: string;
  hasLogin?: boolean;
  readCheck?: object | false;
  /** From 0 on, this member answers nothing. Its host takes connections, or doesn't. */
  silent?: { member: number; accepted: boolean; untilMs?: number };
}

/** An etcd that member 1 leads. Faults begin at 0. */
const play = (
  {
    write,
    read,
    status,
    metrics,
    isHealthy,
    isOffline,
    address,
    hasLogin,
    readCheck,
    silent,
    killed = {},
  }: Fault,
  endMs = 25_000,
) =>
  simulate(etcd, {
    port: 2379,
    endMs,
    killed,
    settings: {
      read_check: readCheck,
      write_check: write && { address },
      basic_auth: hasLogin && { username: 'a', password: 'b' },
    },
    serve: (target, tMs) => ({
      outcome: isOffline?.(tMs) ? 'unreachable' : 'ok',
      did: target.write === null ? 'read' : 'write',
      ...(target.write === null ? read : write)?.(Number(target.host.at(-1)), tMs),
    }),
    respond: (name, target, tMs) => {
      if (isOffline?.(tMs)) return null;
      const member = Number(name.slice(1));
      if (member === silent?.member && tMs >= 0 && tMs < (silent.untilMs ?? Infinity))
        return { afterMs: (silent.untilMs ?? Infinity) - tMs, accepted: silent.accepted };
      const route = target.kind === 'http' ? target.url.split('/').at(-1) : '';
      if (route === 'metrics') return { body: `${metrics?.(member, tMs) ?? 'up 1'}\n` };
      if (route === 'health') return { body: `{"health":"${isHealthy?.(member, tMs) ?? true}"}` };
      if (route !== 'status') return { outcome: 'http-status', status: 404 };
      const header = { member_id: String(member), cluster_id: '9' };
      return {
        body: JSON.stringify({
          header,
          leader: '1',
          raftTerm: '2',
          raftIndex: '5',
          raftAppliedIndex: '5',
          ...status?.(member, tMs),
        }),
      };
    },
  });

const FAILED = { outcome: 'failed', error: 'no answer in time' } as const;
const UNREACHABLE = { outcome: 'unreachable', error: 'no connection in time' } as const;
const DENIED = { outcome: 'denied', error: 'permission denied' } as const;
const from0 =
  (result: Partial<ClientResult>, untilMs = Infinity): Of<Partial<ClientResult>> =>
  (_member, tMs) =>
    tMs >= 0 && tMs < untilMs ? result : {};

/** The last level, whether it is an outage, and its findings. */
const shown = (moments: readonly Moment[]): string => {
  const { level, isOutage, findings = [] } = moments.at(-1)?.cluster.status ?? assert.fail();
  return [
    isOutage ? `${level} outage` : level,
    ...findings.map(({ kind, subjects }) => [kind, ...subjects].join(' ')),
  ].join(', ');
};

test('the page’s evidence is the strongest that there is', () => {
  const basisOf = (fault: Fault) => play(fault, 0).at(-1)?.cluster.basis?.kind;
  assert.deepEqual([{ write: () => ({}) }, {}, { read: () => DENIED }].map(basisOf), [
    'written',
    'read',
    'reported',
  ]);
});

test('a failing write is an outage although nothing explains it, until one succeeds', () => {
  const moments = play({ write: from0(FAILED, 15_000) });
  assert.equal(shown(between(moments, 0, 12_000)), 'lost outage, write-fails');
  assert.deepEqual(levelsIn(moments), ['healthy', 'lost', 'healthy']);
  assert.equal(shown(moments), 'healthy');
  const results = moments[0]?.series.flatMap(({ values }) =>
    values.flatMap(({ labels, value }) =>
      labels.__name__ === 'quorate_cluster_write_check_success' ? value : [],
    ),
  );
  assert.deepEqual(
    results?.filter((value, i) => value !== results[i - 1]),
    [1, 0, 1],
  );
});

test('while only the write check shows an outage, no spare member is promised', () => {
  const moments = play({ write: from0(FAILED, 15_000) });
  const marginAt = (tMs: number) => between(moments, 0, tMs).at(-1)?.cluster.status.quorum?.margin;
  assert.deepEqual([12_000, 25_000].map(marginAt), [
    { optimistic: 1, pessimistic: 0 },
    { optimistic: 1, pessimistic: 1 },
  ]);
});

test('the write check leaves out a learner until it is promoted', () => {
  const tried = new Set<string>();
  simulate(etcd, {
    port: 2379,
    endMs: 15_000,
    settings: { write_check: {} },
    serve: ({ host, others, isLeader, write }, tMs) => {
      if (write !== null && tMs > -10_000) tried.add(`${host} ${isLeader}, ${others.join(' ')}`);
      return { outcome: 'ok', did: write === null ? 'read' : 'write' };
    },
    respond: (name, target, tMs) => {
      if (target.kind !== 'http' || !target.url.endsWith('/status'))
        return { outcome: 'http-status', status: 404 };
      const header = { member_id: name.slice(1), cluster_id: '9' };
      return {
        body: JSON.stringify({ header, leader: '2', raftTerm: '2', isLearner: name === 'n1' && tMs < 0 }),
      };
    },
  });
  assert.deepEqual(
    [...tried],
    ['10.77.0.2 true, 10.77.0.3:2379', '10.77.0.2 true, 10.77.0.1:2379 10.77.0.3:2379'],
  );
});

test('a learner that refuses to list the members is readable, unlike a member that wants a login', () => {
  const shownFor = (error: string) =>
    shown(
      simulate(etcd, {
        port: 2379,
        endMs: 0,
        members: 4,
        respond: (name, target) => {
          const route = target.kind === 'http' ? target.url.split('/').at(-1) : '';
          if (route === 'list' && name === 'n4') return { outcome: 'http-status', status: 400, error };
          if (route !== 'status') return { outcome: 'http-status', status: 404 };
          const header = { member_id: name.slice(1), cluster_id: '9' };
          return { body: JSON.stringify({ header, leader: '1', raftTerm: '2', isLearner: name === 'n4' }) };
        },
      }),
    );
  assert.equal(shownFor('etcdserver: rpc not supported for learner'), 'healthy');
  assert.equal(shownFor('etcdserver: user name is empty'), 'degraded, unread n4');
});

test('writes that fail for as long as an election are no outage', () => {
  assert.deepEqual(levelsIn(play({ write: from0(FAILED, 4900) })), ['healthy']);
});

test('writes that fail now and then count against the uptime', () => {
  let count = 0;
  const moments = play({ write: () => ((count += 1) % 2 === 0 ? FAILED : {}) });
  assert.equal(shown(moments), 'at-risk outage, some-writes-fail');
  assert.equal(moments.at(-1)?.cluster.status.failedShare, 0.5);
});

test('a check without a permission or a route says nothing about the cluster', () => {
  for (const result of [DENIED, UNREACHABLE]) {
    assert.equal(shown(play({ read: () => result })), 'healthy');
    assert.equal(shown(play({ write: () => result })), 'healthy, write-check-broken');
  }
  assert.equal(
    shown(play({ write: from0(UNREACHABLE), address: 'balancer:2379' })),
    'unknown, write-unreachable',
  );
});

test('a certificate that expires where the write check goes is an outage', () => {
  const expired = { outcome: 'denied', error: 'balancer:2379: certificate has expired' } as const;
  assert.match(shown(play({ write: from0(expired), address: 'balancer:2379' })), /^lost.* write-fails/);
  assert.match(shown(play({ write: () => expired, address: 'balancer:2379' })), /write-check-broken/);
});

test('without a write check, reads and the members’ own word show an outage', () => {
  const read = () => DENIED;
  assert.match(
    shown(play({ read: from0(FAILED) })),
    /^lost outage, requests-fail n1 n2 n3, no-spare, stuck n1$/,
  );
  assert.match(shown(play({ read: from0(UNREACHABLE) })), /^lost outage, .*no-connections n1 n2 n3/);
  assert.match(shown(play({ read, isHealthy: (_member, tMs) => tMs < 0 })), /^lost outage, requests-fail/);
  assert.match(
    shown(play({ read, metrics: (_member, tMs) => `etcd_server_proposals_pending ${Number(tMs > 0)}` })),
    /^lost outage, writes-stalled/,
  );
});

test('a write that succeeds outranks what members imply', () => {
  const moments = play({ write: () => ({}), read: from0(FAILED) });
  assert.match(shown(play({ write: () => ({}), killed: { n2: 0, n3: 0 } })), /^at-risk, contradicted/);
  assert.ok(!levelsIn(moments).includes('lost'));
});

test('the margin and ok-to-stop leave out a member that is stuck or falls behind', () => {
  const indexAt = (tMs: number) => String(100 + Math.floor(tMs / 1000));
  const faults: Record<string, Fault> = {
    stuck: { read: (member, tMs) => (member === 3 && tMs > 0 ? FAILED : {}) },
    'standing-still n3, lagging': {
      status: (member, tMs) => {
        const index = indexAt(member === 3 ? Math.min(0, tMs) : tMs);
        return { raftIndex: index, raftAppliedIndex: index };
      },
    },
  };
  for (const [kind, fault] of Object.entries(faults)) {
    const moments = play(fault);
    const partly = kind === 'stuck' ? ' outage, members-fail-requests n3' : '';
    assert.equal(shown(moments), `at-risk${partly}, no-spare, ${kind} n3`);
    assert.deepEqual(moments.findLast(({ stops }) => stops !== null)?.stops?.allowed, ['n3']);
  }
});

const cutOff: Of<object> = (member, tMs) => (member === 3 && tMs > 0 ? { leader: '0' } : {});

test('a member that is cut off lowers the margin, although no link is reported as broken', () => {
  const moments = play({ status: cutOff });
  assert.equal(shown(moments), 'at-risk, no-spare, disagrees n3');
  assert.deepEqual(moments.at(-1)?.cluster.status.quorum?.margin, { optimistic: 0, pessimistic: 0 });
});

test('requests that hang at one member are a partial outage, although writes succeed at another', () => {
  const at3 =
    (result: Partial<ClientResult>): Of<Partial<ClientResult>> =>
    (member, tMs) =>
      member === 3 && tMs > 0 ? result : {};
  assert.equal(
    shown(play({ write: () => ({}), status: cutOff, read: at3(FAILED) })),
    'at-risk outage, members-fail-requests n3, no-spare, disagrees n3',
  );
  assert.equal(
    shown(play({ read: at3(UNREACHABLE) })),
    'at-risk, no-spare, no-connections n3',
    'clients turn to the next one',
  );
});

test('a member counts for sure only if it reports, or if the leader hears it', () => {
  const marginWith = (heard: string) => {
    const status: Of<object> = (member, tMs) =>
      member === 3 && tMs > 0 ? { header: {}, leader: undefined, raftTerm: undefined } : {};
    return play({ status, metrics: (member) => (member === 1 ? heard : 'up 1') }).at(-1)?.cluster.status
      .quorum?.margin;
  };
  assert.deepEqual(marginWith('up 1'), { optimistic: 1, pessimistic: 0 });
  assert.deepEqual(marginWith('etcd_network_active_peers{Remote="3"} 1'), { optimistic: 1, pessimistic: 1 });
});

test('a frozen member doesn’t count, although its peers’ connections to it stay open', () => {
  const last = (accepted: boolean) =>
    play({ silent: { member: 3, accepted }, metrics: () => 'etcd_network_active_peers{Remote="3"} 1' });
  const [frozen, unreached] = [last(true), last(false)];
  assert.match(shown(frozen), /^at-risk outage, members-fail-requests n3, no-spare, hangs n3/);
  assert.match(shown(unreached), /^degraded, withheld n3/, 'only our path to it may be broken');
});

test('a member that has lost its leader is shown as cut off once that lasts, although no link is reported broken', () => {
  const moments = play({ status: cutOff }, 20_000);
  const cutOffAt = (from: number, to: number): string[] => [
    ...new Set(between(moments, from, to).map(({ cluster }) => cutOffIn(cluster.status, () => 'up').join())),
  ];
  assert.deepEqual([cutOffAt(0, 4000), cutOffAt(10_000, 20_000)], [[''], ['n3']]);
});

test('a killed member stays down, although one that is cut off still lists it as connected', () => {
  const moments = play({
    killed: { n2: 0 },
    status: cutOff,
    metrics: (member, tMs) => `etcd_network_active_peers{Remote="2"} ${Number(member === 3 || tMs < 0)}`,
  });
  assert.ok(between(moments, 2000).every(({ nodes }) => nodes.get('n2')?.status.state === 'down'));
});

test('a member isn’t down while one that knows that it is cut off from the others still hears it', () => {
  const peers = (member: number, tMs: number): string =>
    (member === 3
      ? [
          [1, tMs < 0],
          [2, true],
        ]
      : [[2, tMs < 0]]
    )
      .map(([peer, isUp]) => `etcd_network_active_peers{Remote="${peer}"} ${Number(isUp)}`)
      .join('\n');
  const moments = play({ silent: { member: 2, accepted: false }, status: cutOff, metrics: peers }, 30_000);
  assert.equal(moments.at(-1)?.nodes.get('n2')?.status.state, 'suspect');
});

test('a refused login is a warning of its own, and a missing permission for the read is none', () => {
  assert.equal(shown(play({ hasLogin: true, read: () => DENIED })), 'healthy');
  const read = from0({ ...DENIED, isLoginRefused: true }, 15_000);
  const moments = play({ hasLogin: true, read }, 30_000);
  assert.equal(shown(between(moments, 0, 14_000)), 'healthy, login-refused n1 n2 n3');
  assert.equal(shown(moments), 'healthy');
});

test('writes that crawl are slow, by the write check or by the members’ disks', () => {
  assert.equal(shown(play({ write: from0({ durationMs: 850 }) })), 'degraded, writes-slow');
  const syncs =
    (slow: number[]): Of<string> =>
    (member, tMs) => {
      const count = 100 + Math.floor(tMs / 1000);
      return [
        `_bucket{le="+Inf"} ${count}`,
        `_count ${count}`,
        `_sum ${count * (slow.includes(member) ? 0.4 : 0.001)}`,
      ]
        .map((line) => `etcd_disk_wal_fsync_duration_seconds${line}`)
        .join('\n');
    };
  assert.equal(shown(play({ metrics: syncs([2, 3]) })), 'degraded, writes-slow, slow-disk n2 n3');
  assert.equal(shown(play({ metrics: syncs([3]) })), 'degraded, slow-disk n3');
});

test('a lost quorum has its own alert, so its failing writes raise no second one', () => {
  const moments = play({ write: from0(FAILED), killed: { n2: 0, n3: 0 } });
  assert.match(shown(moments), /^lost, quorum-lost/);
});

test('a killed leader stays dead, however long its followers name it', () => {
  const moments = play({
    killed: { n1: 0 },
    status: (_member, tMs) => (tMs < 9000 ? {} : { leader: '2', raftTerm: '3' }),
  });
  assert.deepEqual(leadersIn(moments), ['n1', null, 'n2']);
  assert.ok(between(moments, 1000).every(({ nodes }) => nodes.get('n1')?.status.state === 'down'));
});

test('writes that failed while the monitor had no network are no outage afterwards', () => {
  const moments = play({ isOffline: (tMs) => tMs >= 0 && tMs < 15_000, write: from0(UNREACHABLE, 19_500) });
  assert.ok(
    moments.every(({ cluster: { status } }) => status.level !== 'lost' && status.level !== 'unknown'),
  );
});

test('a write that can’t connect to a silent leader is an outage once its host is known to be down', () => {
  const failure = { ...UNREACHABLE, did: 'write', sentAt: 0, at: 11_000 } as const;
  const limits = { intervalMs: 5000, timeoutMs: 5000, slowMs: 300, address: null };
  const write = { limits, last: failure, recent: [failure], wasReached: true, failure, silent: [] };
  const clients = { members: new Map(), failing: new Map(), writable: [], write, writers: 'leader' } as const;
  const effectWith = (states: string, isHostDown: boolean) =>
    effectOf(statusOf({ states, seen: { n1: { isHostDown: () => isHostDown } }, facts: { clients } }));
  assert.deepEqual(
    [effectWith('suu', false), effectWith('suu', true), effectWith('usu', false)],
    ['hides', 'stops-writes', 'stops-writes'],
  );
});

const kindsIn = (moments: readonly Moment[]): string[] => [
  ...new Set(
    moments
      .flatMap(({ cluster }) => cluster.status.findings ?? [])
      .flatMap(({ kind }) => kind.match(/^write-.*/) ?? []),
  ),
];

test('writes that couldn’t reach a silent leader are no outage when it answers again', () => {
  const silent = { member: 1, accepted: false, untilMs: 27_000 };
  const after = (untilMs: number) => kindsIn(play({ silent, write: from0(UNREACHABLE, untilMs) }, 45_000));
  assert.deepEqual(after(27_000), ['write-unreachable']);
  assert.deepEqual(after(Infinity), ['write-unreachable', 'write-fails']);
});

test('writes without an answer are no outage while a member is silent for a few seconds', () => {
  const cut = (result: Partial<ClientResult>, untilMs: number) =>
    kindsIn(play({ silent: { member: 1, accepted: true, untilMs }, write: from0(result, untilMs) }));
  assert.deepEqual([cut(FAILED, 9000), cut(UNREACHABLE, 9000)], [[], []]);
  assert.deepEqual(cut(FAILED, 17_000), ['write-fails']);
  assert.deepEqual(cut({ outcome: 'failed', error: 'database space exceeded' }, 9000), ['write-fails']);
});

test('writes stay slow although one gets through between two stalls', () => {
  const write: Of<Partial<ClientResult>> = (_member, tMs) => ({
    durationMs: tMs >= 0 && tMs < 45_000 && (tMs < 20_000 || tMs >= 25_000) ? 1100 : 5,
  });
  assert.deepEqual(levelsIn(play({ write }, 70_000)), ['healthy', 'degraded', 'healthy']);
});

const HOURLY = { interval: '1h' };

test('a read that is off is never sent, and the verdict rests on the members or on the write check', () => {
  const off = { readCheck: false, read: () => assert.fail('a read was sent') } as const;
  for (const [fault, kind] of [
    [off, 'reported'],
    [{ ...off, write: () => ({}) }, 'written'],
  ] as const)
    assert.partialDeepStrictEqual(play(fault).at(-1)?.cluster, {
      status: { level: 'healthy' },
      basis: { kind, readIntervalMs: 0 },
    });
});

test('a slowed read holds until it is due, and only a member that goes down is read before', () => {
  const asked = new Set<number>();
  const read: Fault['read'] = (member, tMs) => (tMs >= 0 && asked.add(member), {});
  const moments = play({ readCheck: HOURLY, read, killed: { n3: 0 } }, 60_000);
  assert.equal(moments.at(-1)?.cluster.basis?.kind, 'read');
  assert.deepEqual([...asked], [3]);
});

test('a slowed read that fails is repeated until the outage ends', () => {
  const failed = { ...FAILED, error: 'etcdserver: request timed out' };
  const moments = play({ readCheck: HOURLY, read: (_member, tMs) => (tMs < 60_000 ? failed : {}) }, 80_000);
  assert.deepEqual(levelsIn(between(moments, 10_000, 60_000)), ['lost']);
  assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
});
