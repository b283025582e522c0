import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';

import { checkOnce } from '../testdata/client-check.ts';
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

test('a server without a vote doesn’t count, also if the token can’t read the configuration', () => {
  const addresses = [1, 2, 3].map((i) => `10.77.0.${i}:4647`);
  const servers = addresses.map(
    (address, i) => `{Suffrage:${i < 2 ? 'Voter' : 'Nonvoter'} ID:id${i + 1} Address:${address}}`,
  );
  const respond = responding((i, request) => {
    const raft = {
      state: i === 1 ? 'Leader' : 'Follower',
      term: '2',
      latest_configuration: `[${servers.join(' ')}]`,
    };
    return {
      '/v1/status/peers': addresses,
      '/v1/agent/self': {
        member: { Addr: `10.77.0.${i}`, Tags: { id: `id${i}`, port: '4647' } },
        stats: { raft, nomad: { leader_addr: addresses[0] } },
      },
    }[request];
  });
  const { quorum } =
    simulate(nomad, { port: 4646, endMs: 0, respond }).at(-1)?.cluster.status ?? assert.fail();
  assert.deepEqual([quorum?.voters, quorum?.margin.optimistic], [2, 0]);
});
