import assert from 'node:assert/strict';
import { test } from 'node:test';

import { plainGroup } from '#lib/consensus/plain-group.ts';
import { statusOf as judge } from '#lib/consensus/testdata/judged.ts';
import type { Case } from '#lib/consensus/testdata/judged.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import { renderText } from '#lib/messages/render.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import { etcd } from '#lib/systems/etcd/etcd.ts';
import { between, simulate } from '#lib/systems/testdata/simulate.ts';
import type { Simulation } from '#lib/systems/testdata/simulate.ts';

interface Fault extends Pick<Simulation, 'killed'> {
  /** In place of every response of a member. */
  reply?: (member: string, tMs: number) => Partial<Reply> | undefined;
  status?: (tMs: number) => object;
  check?: (did: string, member: string, tMs: number) => Partial<ClientResult> | undefined;
}

/** An etcd that n1 leads. Faults begin at 0. */
const play = ({ reply, status, check, killed = {} }: Fault, endMs = 20_000) =>
  simulate(etcd, {
    port: 2379,
    endMs,
    killed,
    settings: check === undefined ? {} : { write_check: {} },
    serve: ({ write, host }, tMs) => {
      const did = write === null ? 'read' : 'write';
      return { outcome: 'ok', did, ...(tMs < 0 ? {} : check?.(did, `n${host.at(-1)}`, tMs)) };
    },
    respond: (member, target, tMs) => {
      const own = tMs < 0 ? undefined : reply?.(member, tMs);
      if (own !== undefined) return own;
      const route = target.kind === 'http' ? target.url.split('/').at(-1) : '';
      if (route === 'metrics') return { body: 'up 1\n' };
      if (route === 'health') return { body: '{"health":"true"}' };
      if (route !== 'status') return { outcome: 'http-status', status: 404 };
      const header = { member_id: member.slice(1), cluster_id: '9' };
      const usual = { header, leader: '1', raftTerm: '2', raftIndex: '5', raftAppliedIndex: '5' };
      return { body: JSON.stringify({ ...usual, ...(tMs < 0 ? {} : status?.(tMs)) }) };
    },
  });

const statusOf = (moments: readonly Moment[]) => moments.at(-1)?.cluster.status ?? assert.fail();
const told = (moments: readonly Moment[]) => {
  const { title, impact, cause, next } = clusterSummary(statusOf(moments), () => undefined);
  const [first, why, step] = [[title, ...impact], cause, next === null ? [] : [next]].map((texts) =>
    texts.map((text) => renderText(text, 'en')).join(' '),
  );
  return { impact: first, cause: why, next: step ?? '' };
};
const answered = (words: string) =>
  ({ outcome: 'http-status', status: 503, error: `it answered 503: ${words}` }) as const;

test('what members say outranks that they are down', () => {
  const { impact, cause, next } = told(play({ reply: () => answered('it is sealed') }));
  assert.match(impact ?? '', /lost quorum/);
  assert.equal(cause, 'n1, n2, n3 are sealed.');
  assert.match(next, /vault operator unseal on n1, n2, n3/);
});

test('an audit device is that of the leader, whichever member passes the error on', () => {
  const error = 'internal error, as when no audit device can be written';
  const { cause, next } = told(play({ check: () => ({ outcome: 'failed', error }) }));
  assert.equal(cause, 'The active node n1 probably can’t write to any audit device.');
  assert.match(next, /log of n1/);
});

test('an expired certificate is an outage for the clients of that member, and not our network', () => {
  const expired = { outcome: 'tls', status: null, error: '10.77.0.1:2379: certificate has expired' } as const;
  const moments = play({ reply: (member) => (member === 'n1' ? expired : undefined) }, 40_000);
  for (const until of [4000, 40_000]) {
    const status = statusOf(between(moments, 0, until));
    assert.deepEqual([effectOf(status), status.isOutage], ['stops-some-writes', true]);
    assert.equal(told(between(moments, 0, until)).cause, 'The TLS certificate of n1 has expired.');
  }
});

test('that holds when no member can be read any more', () => {
  const expired = { outcome: 'tls', status: null, error: 'certificate has expired' } as const;
  assert.equal(effectOf(statusOf(play({ reply: () => expired }, 20_000))), 'stops-some-writes');
});

test('a member that ran out of space and stopped isn’t restarted into the same failure', () => {
  const moments = play({
    reply: (member) => (member === 'n2' ? answered('no space left on device') : undefined),
    killed: { n2: 6000 },
  });
  assert.equal(told(moments).cause, 'The disk of n2 is full: no space left on device.');
  assert.equal(told(moments).next, 'Next: free up disk space on n2. A restart won’t help before that.');
});

test('that cause ends when the member responds again', () => {
  const full = answered('no space left on device');
  const moments = play(
    { reply: (member, tMs) => (member === 'n2' && tMs < 6000 ? full : undefined) },
    30_000,
  );
  assert.deepEqual(statusOf(moments).findings, []);
});

test('one error of the write check explains the failures that follow it', () => {
  const errorAt = (tMs: number) => (tMs < 6000 ? 'no space left on device' : 'no answer in time');
  const moments = play(
    {
      check: (did, _member, tMs) =>
        did === 'write' ? { outcome: 'failed', error: errorAt(tMs) } : undefined,
    },
    90_000,
  );
  for (const until of [14_000, 90_000])
    assert.match(told(between(moments, 0, until)).cause ?? '', /^The disk of at least one member is full/);
});

test('the impact leaves an error to the cause', () => {
  const { impact, cause } = told(
    play({ check: () => ({ outcome: 'unreachable', error: 'no connection in time' }) }),
  );
  assert.equal(impact, 'simulated can’t accept writes.');
  assert.match(cause ?? '', /^New connections to .* fail: no connection in time/);
});

test('leaders that never stay don’t show why', () => {
  const { cause, next } = told(
    play({ status: (tMs) => ({ leader: '0', raftTerm: String(3 + Math.floor(tMs / 1500)) }) }),
  );
  assert.equal(cause, 'The members keep holding elections, but no leader stays.');
  assert.match(next, /the cause isn’t known/);
});

const adviceFor = (given: Case, system = 'raft') => {
  const { next } = clusterSummary({ ...judge(given), system }, () => undefined);
  return next === null ? '' : renderText(next, 'en');
};

test('the network is blamed only if a member that its peers hear shows nothing else', () => {
  const hidden = (more: object): Case => ({ states: 'uus', seen: { n3: { withheld: true, ...more } } });
  assert.match(adviceFor(hidden({ accepts: true })), /the cause isn’t known\. Read the log of n3/);
  assert.match(
    adviceFor({ ...hidden({ accepts: true }), facts: { commands: { requests: 'SLOWLOG GET' } } }),
    /SLOWLOG GET on n3/,
  );
  assert.match(
    adviceFor(hidden({ failure: { kind: 'answer', error: 'it answered 401' } })),
    /address, credentials/,
  );
  assert.doesNotMatch(adviceFor(hidden({ accepts: false })), /log of n3/);
});

test('a master without a log on disk isn’t restarted until it has been replaced', () => {
  const facts = { known: () => ({ isVolatile: true }) };
  const given = { rule: 'sentinels', facts } as const;
  assert.match(
    adviceFor({ ...given, states: 'duu', leader: 'none' }, 'redis'),
    /don’t restart n1 .* SENTINEL FAILOVER/,
  );
  assert.match(adviceFor({ ...given, states: 'udu' }, 'redis'), /bring back n2/);
});

test('a group whose members have all stopped must be bootstrapped, unlike one that is silent', () => {
  const silent = { states: 'ddd', leader: 'none' } as const;
  const crashed = { isCrashed: true };
  const down = { ...silent, seen: { n1: crashed, n2: crashed, n3: crashed } };
  assert.match(adviceFor({ ...silent, rule: 'component' }, 'galera'), /bring back/);
  assert.match(adviceFor({ ...down, rule: 'component' }, 'galera'), /galera_new_cluster/);
  assert.match(
    adviceFor({ ...down, rule: 'view' }, 'mysql-group-replication'),
    /group_replication_bootstrap_group/,
  );
  assert.match(adviceFor(down), /bring back/);
});

test('a plain check isn’t blamed for a fault that its response may only pass on', () => {
  const kindsWith = (error: string) => {
    const liveness = () => ({ state: 'down', withheld: false, failure: { kind: 'answer', error } }) as const;
    const nodes = [{ node: 'shop', state: 'down', labels: {}, readError: null }] as const;
    return plainGroup('web', 'heartbeats', nodes, null, 0, { liveness }).findings?.map(({ kind }) => kind);
  };
  assert.deepEqual(kindsWith('it answered 500: no space left on device'), ['all-down', 'down']);
  assert.deepEqual(kindsWith('shop:443: certificate has expired'), [
    'all-down',
    'certificate-expired',
    'down',
  ]);
});
