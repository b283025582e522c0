import assert from 'node:assert/strict';
import { test } from 'node:test';

import { KINDS } from '#lib/consensus/findings/registry.ts';
import { renderText } from '#lib/messages/render.ts';
import { etcd } from '#lib/systems/etcd/etcd.ts';
import type { Simulation } from '#lib/systems/testdata/simulate.ts';

import { inThePast } from './past-tense.ts';
import { explained } from './testdata/explained.ts';

const IDS = ['n1', 'n2', 'n3'];
const FROZEN = { afterMs: Infinity, accepted: true };
const REFUSED = { outcome: 'refused', status: null } as const;

const indexAt = (tMs: number) => 10_000 + Math.floor(tMs / 100);
const status = (id: string, tMs: number, more: object = {}) => {
  const index = indexAt(tMs);
  const own = { id, state: id === 'n1' ? 'leader' : 'follower', term: 1, leader: 'n1', voters: IDS };
  return {
    body: JSON.stringify({ ...own, commitIndex: index, appliedIndex: index, lastIndex: index, ...more }),
  };
};
const missing = (lost: string, id: string) => ({
  peers: IDS.filter((peer) => peer !== id).map((peer) => ({ id: peer, up: peer !== lost && id !== lost })),
});

const stallAt = (fromMs: number, more: object = {}, killed: Simulation['killed'] = { n3: 0 }) =>
  explained({
    endMs: fromMs + 40_000,
    killed,
    respond: (id, _target, tMs) =>
      tMs < fromMs ? status(id, tMs) : status(id, fromMs, { pendingProposals: 5, ...more }),
  }).last;

test('a member that the cluster did without doesn’t explain a later outage', () => {
  assert.match(
    stallAt(25_000, { syncMs: 5000 }),
    /^Slow disk: n1, n2\. The earlier fault of n3 .* check the disks/,
  );
  assert.match(stallAt(25_000), /^The earlier fault of n3 .* the cause isn’t known/);
});

test('one that failed as the outage began does, and so do two that cost the quorum', () => {
  assert.match(stallAt(0), /^n3 has been down .* restart n3/);
  assert.match(
    stallAt(25_000, {}, { n3: 0, n2: 25_000 }),
    /^n\d has been down .* n\d has been down .* restart/,
  );
});

test('a member that is behind is only said to stand still if it does', () => {
  const behind = (pace: number) =>
    explained({
      endMs: 30_000,
      respond: (id, _target, tMs) => status(id, id === 'n3' && tMs > 0 ? pace * tMs : tMs),
    }).last;
  assert.match(behind(0), /^n3 is behind and isn’t catching up.* the cause isn’t known/);
  assert.match(behind(0.2), /^Replication lag on n3\. Next: the cause isn’t known/);
});

test('a frozen member isn’t taken for a broken link, not even at first', () => {
  const { all, last } = explained({
    endMs: 20_000,
    respond: (id, _target, tMs) =>
      id === 'n3' && tMs > 0 ? FROZEN : status(id, tMs, missing(tMs > 200 ? 'n3' : '', id)),
  });
  assert.doesNotMatch(all, /Messages between|firewall|known to be safe/);
  assert.match(all, /stopped hearing n3/);
  assert.match(last, /^n3 has probably been frozen .* restart n3/);
});

test('a member that its peers miss while it responds has a broken link', () => {
  const respond: Simulation['respond'] = (id, _target, tMs) =>
    status(id, tMs, missing(tMs > 200 ? 'n3' : '', id));
  assert.match(explained({ endMs: 2500, respond }).last, /^Messages between members are lost: .*n3 → n1/);
});

const restarted = (stopsAgainAt: number) =>
  explained({
    endMs: 40_000,
    respond: (id, _target, tMs) => {
      if (id !== 'n3' || tMs < 0) return status(id, tMs);
      return tMs < 1500 || tMs > stopsAgainAt ? REFUSED : FROZEN;
    },
  });

test('a member that hasn’t answered since its restart isn’t called frozen', () => {
  const { all, last } = restarted(Infinity);
  assert.doesNotMatch(all, /frozen/);
  assert.match(last, /closed and opened again.* logs of n3 and of the other members/);
  assert.match(restarted(20_000).last, /connection refused.* restart n3/);
});

test('two of them aren’t taken for one side of a partition', () => {
  const { last } = explained({
    endMs: 40_000,
    respond: (id, _target, tMs) => {
      if (tMs < 0) return status(id, tMs);
      if (id === 'n1') return status(id, 0, { state: 'candidate', leader: null, ...missing('n1', id) });
      return tMs < 1500 ? REFUSED : FROZEN;
    },
  });
  assert.match(last, /closed and opened again.* logs of n2, n3 and of the other members/);
});

test('a member that passes its checks again isn’t said to reject them', () => {
  const denied = { outcome: 'http-status', status: 403, error: '/ answered 403' } as const;
  const { all, last } = explained({
    endMs: 17_000,
    respond: (id, _target, tMs) => {
      if (id !== 'n3' || tMs < 0) return status(id, tMs);
      return tMs < 9000 ? denied : status(id, 0);
    },
  });
  assert.match(all, /rejecting/);
  assert.doesNotMatch(last, /rejecting/);
});

test('the network isn’t blamed for a member that closes our connections', () => {
  const { last } = explained({
    endMs: 40_000,
    respond: (id, _target, tMs) =>
      id === 'n3' && tMs > 0 ? { outcome: 'reset', status: null } : status(id, tMs, missing('', id)),
  });
  assert.match(last, /^No status from n3.* read the log of n3/);
});

const etcdStatus =
  (errorsAt: (tMs: number) => string[]): Simulation['respond'] =>
  (id, target, tMs) => {
    if (target.kind !== 'http' || !target.url.endsWith('/status'))
      return { outcome: 'http-status', status: 404 };
    const own = { header: { member_id: id.slice(1) }, leader: '1', raftTerm: '2' };
    return { body: JSON.stringify({ ...own, errors: id === 'n3' && tMs > 0 ? errorsAt(tMs) : [] }) };
  };

test('the step for connections that fail follows from how they fail', () => {
  const failing = (result: object) =>
    explained(
      {
        endMs: 30_000,
        respond: etcdStatus(() => []),
        serve: ({ host }, tMs) =>
          host.endsWith('.3') && tMs > 0
            ? { outcome: 'unreachable', did: 'connect', ...result }
            : { outcome: 'ok', did: 'read' },
      },
      etcd,
    ).last;
  assert.match(failing({ error: 'offline mode', isTurnedAway: true }), /repair what the error of n3 names/);
  assert.match(failing({ error: 'connect ECONNREFUSED' }), /runs and listens/);
  assert.match(failing({ error: 'no connection in time' }), /firewall/);
});

const etcdWith = (errorsAt: (tMs: number) => string[]) =>
  explained({ endMs: 10_000, respond: etcdStatus(errorsAt) }, etcd);

test('a state that the table lacks is quoted, and isn’t counted on', () => {
  const { last, moments } = etcdWith(() => ['constructor']);
  assert.match(last, /^n3 is in a state that Quorate doesn’t know\. n3 reports “errors: constructor”/);
  assert.equal(moments.at(-1)?.cluster.status.level, 'degraded');
  assert.deepEqual(moments.findLast(({ stops }) => stops !== null)?.stops?.allowed, ['n3']);
});

test('a symptom is reported once it lasts, with the system’s own command', () => {
  assert.equal(etcdWith((tMs) => (tMs < 3000 ? ['etcdserver: no leader'] : [])).all, '');
  assert.match(
    etcdWith(() => ['etcdserver: no leader']).last,
    /^n3 knows no leader\. n3 reports .* Run etcdctl endpoint status/,
  );
});

test('each cause has its past tense, and a state is quoted', () => {
  const lacking = Object.entries(KINDS).filter(
    ([name, { role, effect, past }]) =>
      role === 'cause' && effect !== 'none' && !past && !name.startsWith('state-'),
  );
  assert.deepEqual(
    lacking.map(([name]) => name),
    ['condition'],
  );
  const params = { nodes: 'n3', count: 1, words: 'a: b' };
  const past = inThePast(
    ['state.not-ready', 'why.says', 'why.lagging'].map((code) => ({ code, params })),
    0,
  );
  assert.equal(
    past.map((text) => renderText(text, 'en')).join(' '),
    'At the worst moment: n3 isn’t ready. n3 reported “a: b”. n3 fell behind.',
  );
});
