import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';

import { checkOnce } from '../testdata/client-check.ts';
import { lastShown } from '../testdata/last-shown.ts';
import { testRecordings } from '../testdata/recorded-tests.ts';
import { responding } from '../testdata/responses.ts';
import { outcomeOf, scriptedServer } from '../testdata/scripted-server.ts';
import { simulate } from '../testdata/simulate.ts';

import { nomad } from './nomad.ts';

testRecordings(nomad, path.join(import.meta.dirname, 'testdata/nomad'));

test('the read fails at a server that can’t reach the leader', async (t) => {
  for (const [status, body, expected] of [
    [200, '"10.0.0.1:4647"', 'ok'],
    [500, 'No cluster leader', 'failed: No cluster leader'],
  ] as const) {
    const { port } = await scriptedServer(t, () => [status, body]);
    assert.equal(outcomeOf(await checkOnce({ system: 'nomad', port })), expected);
  }
});

const ADDRESSES = [1, 2, 3].map((i) => `10.77.0.${i}:4647`);

/** Servers whose token can't read the configuration. The first one leads. */
const servers = (
  stateOf: (i: number, tMs: number) => { id?: string; raft?: object; peers?: string[]; scheduler?: object },
) =>
  responding((i, request, tMs) => {
    const { id = `id${i}`, raft, peers = ADDRESSES, scheduler } = stateOf(i, tMs);
    return {
      '/v1/status/peers': peers,
      '/v1/operator/scheduler/configuration': scheduler && { SchedulerConfig: scheduler },
      '/v1/agent/self': {
        member: { Addr: `10.77.0.${i}`, Tags: { id, port: '4647' } },
        stats: {
          raft: { state: i === 1 ? 'Leader' : 'Follower', term: '2', ...raft },
          nomad: { leader_addr: ADDRESSES[0] },
        },
      },
    }[request];
  });

const statusAt = (endMs: number, respond: ReturnType<typeof servers>) =>
  simulate(nomad, { port: 4646, endMs, respond }).at(-1)?.cluster.status ?? assert.fail();

test('a server without a vote doesn’t count, also if the token can’t read the configuration', () => {
  const listed = ADDRESSES.map(
    (address, i) => `{Suffrage:${i < 2 ? 'Voter' : 'Nonvoter'} ID:id${i + 1} Address:${address}}`,
  );
  const { quorum } = statusAt(
    0,
    servers(() => ({ raft: { latest_configuration: `[${listed.join(' ')}]` } })),
  );
  assert.deepEqual([quorum?.voters, quorum?.margin.optimistic], [2, 0]);
});

test('a server that is cut off doesn’t count, also if some of its responses say nothing', () => {
  const stateAt = (tMs: number) => (tMs % 4000 < 3000 ? 'Candidate' : 'Shutdown');
  const respond = servers((i, tMs) => (i === 3 && tMs > 0 ? { raft: { state: stateAt(tMs) } } : {}));
  assert.equal(statusAt(14_500, respond).quorum?.margin.optimistic, 0);
});

test('a server that came back without its files is missed when autopilot removes it', () => {
  const missingWith = (id: string) =>
    statusAt(
      30_000,
      servers((i, tMs) => ({
        ...(i === 3 && tMs > 0 && { id }),
        peers: tMs > 12_000 ? ADDRESSES.slice(0, 2) : ADDRESSES,
      })),
    ).size?.missing;
  assert.deepEqual([missingWith('new'), missingWith('id3')], [['n3'], []]);
});

test('a switch that stops jobs is an outage of that work until it is turned off', () => {
  const shown = (name: string, endMs: number) =>
    lastShown(nomad, {
      port: 4646,
      endMs,
      respond: servers((_i, tMs) => ({ scheduler: { [name]: tMs > 0 && tMs < 30_000 } })),
    });
  const { findings = [], isOutage, said } = shown('PauseEvalBroker', 29_000);
  assert.deepEqual([findings[0]?.kind, isOutage], ['state-stops-work', true]);
  assert.match(said, /^The evaluation broker is paused, so no job is scheduled.* -pause-eval-broker=false/);
  assert.match(shown('RejectJobRegistration', 29_000).said, /-reject-job-registration=false/);
  assert.equal(shown('PauseEvalBroker', 40_000).level, 'healthy');
});

test('a server whose own configuration has fewer voters is named', () => {
  const respond = servers((i) => ({ raft: { num_peers: i === 3 ? '1' : '2' } }));
  assert.match(
    lastShown(nomad, { port: 4646, endMs: 35_000, respond }).said,
    /^n3 counts 2 members where Quorate sees 3/,
  );
});
