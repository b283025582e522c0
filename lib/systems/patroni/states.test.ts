import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lastShown } from '../testdata/last-shown.ts';
import { responding } from '../testdata/responses.ts';
import type { Simulation } from '../testdata/simulate.ts';

import { patroni } from './patroni.ts';

/** What member `i` adds to its status from the time 0 on. */
type Changed = (i: number, tMs: number) => object;

const respondWith = (changed: Changed): Simulation['respond'] => {
  const bodies = responding((i, path, tMs) => {
    if (path !== '/leader') return {};
    return {
      state: 'running',
      timeline: 1,
      patroni: { name: `n${i}`, version: '4.1.0' },
      dcs_last_seen: Math.floor(tMs / 1000),
      ...(i === 1
        ? { role: 'primary', xlog: { location: 1 } }
        : { role: 'replica', replication_state: 'streaming', xlog: { replayed_location: 1 } }),
      ...(tMs >= 0 && changed(i, tMs)),
    };
  });
  return (member, target, tMs) => {
    const reply = bodies(member, target, tMs);
    return reply?.body?.includes('cluster_unlocked') === true ? { ...reply, status: 503 } : reply;
  };
};
const shown = (changed: Changed, more: Partial<Simulation> = {}) =>
  lastShown(patroni, { port: 8008, endMs: 15_000, respond: respondWith(changed), ...more });
const ofReplica = (status: object) => shown((i) => (i === 3 ? status : {}));
const UNLINKED = { replication_state: undefined };

test('the pause explains why nobody replaces a stopped primary', () => {
  const { level, said } = shown((i) => ({
    pause: true,
    cluster_unlocked: true,
    ...(i === 1 ? { state: 'stopped' } : UNLINKED),
  }));
  assert.equal(level, 'lost');
  assert.match(said, /^Patroni is paused.* n1 reports “pause: true; state: stopped”.* run patronictl resume/);
});

test('a paused cluster that works is only at risk, and no member is to blame', () => {
  const { level, findings = [] } = shown(() => ({ pause: true }));
  assert.deepEqual([level, findings.flatMap(({ subjects }) => subjects)], ['at-risk', []]);
});

test('tags and a pending restart are no fault', () => {
  for (const status of [
    { tags: { nofailover: 'yes', noloadbalance: true } },
    { tags: { nostream: true }, replication_state: 'in archive recovery' },
    { pending_restart: true },
    { ...UNLINKED, patroni: { version: '3.0.2' } },
  ])
    assert.equal(ofReplica(status).level, 'healthy', JSON.stringify(status));
});

test('a paused replay is quoted', () => {
  assert.match(ofReplica({ xlog: { replayed_location: 1, paused: true } }).said, /“xlog.paused: true”/);
});

test('a replica that doesn’t stream is named, but may replace a primary that has failed', () => {
  const { said, quorum } = ofReplica(UNLINKED);
  assert.match(said, /^n3 isn’t streaming from any member/);
  assert.equal(quorum?.margin.optimistic, 1);
  assert.match(shown(() => UNLINKED, { killed: { n1: 0 } }).said, /^n1 has been down/);
});

test('a member that starts again and again is reported, although none of its states lasts', () => {
  const state = (tMs: number): string => (tMs % 4000 < 2000 ? 'starting' : 'crashed');
  assert.match(shown((i, tMs) => (i === 3 ? { state: state(tMs) } : {})).said, /n3 reports “state: /);
});

test('replicas that are only silent aren’t called up and stuck', () => {
  const respond: Simulation['respond'] = (member, target, tMs) =>
    member !== 'n1' && tMs >= 0 ? null : respondWith(() => ({}))(member, target, tMs);
  const { sentence, quorum } = shown(() => ({}), {
    respond,
    endMs: 12_000,
    settings: { detection: { tolerate: '1m' } },
  });
  assert.deepEqual(
    [sentence.code, quorum?.margin],
    ['verdict.maybe-at-risk', { optimistic: 2, pessimistic: 0 }],
  );
});

test('a replica that holds the lock, but whose promotion hangs, is the cause', () => {
  // Patroni 4.1 answered this while `restore_command` hung, with the status 200 once it had the lock.
  const waiting = { role: 'replica', state: 'running', replication_state: 'in archive recovery' };
  const after = (endMs: number) =>
    shown(() => ({}), {
      members: 2,
      endMs,
      killed: { n1: 0 },
      respond: (member, target, tMs) => {
        const reply = respondWith(() => waiting)(member, target, tMs);
        return tMs >= 20_000 && reply !== null ? { ...reply, status: 200 } : reply;
      },
    });
  const [early, late] = [after(25_000), after(35_000)];
  assert.deepEqual([early.sentence.code, late.sentence.code], ['verdict.no-primary', 'verdict.no-primary']);
  assert.match(early.said, /^n1 has been down/);
  assert.match(
    late.said,
    /^n2 was chosen as the primary, but its promotion hasn’t finished.* restore_command/,
  );
});
