import assert from 'node:assert/strict';
import { test } from 'node:test';

import { responding } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';

import { nats } from './nats.ts';

interface Scene {
  /** How many of the five servers are listed in `members`. */
  readonly listed: number;
  /** Those that run and reach each other. `n1` leads if they are a majority. */
  readonly running: readonly number[];
  readonly varz?: object;
  /** Those whose JetStream shuts down. */
  readonly off?: readonly number[];
}

const verdictOn = ({ listed, running, varz, off = [] }: Scene): string => {
  const all = [1, 2, 3, 4, 5];
  const hasLeader = running.length >= 3;
  const moments = simulate(nats, {
    port: 8222,
    members: listed,
    endMs: 15_000,
    killed: Object.fromEntries(all.flatMap((n) => (n > listed || running.includes(n) ? [] : [[`n${n}`, 0]]))),
    respond: responding((i, path, tMs) => {
      const peerOf = (n: number) => (running.includes(n) ? { name: `n${n}`, last_seen: '1s' } : { name: '' });
      const meta = {
        id: `id${i}`,
        term: 2,
        state: hasLeader ? (i === 1 ? 'LEADER' : 'FOLLOWER') : 'CANDIDATE',
        ...(hasLeader ? { leader: 'id1' } : {}),
        peers: Object.fromEntries(all.filter((n) => n !== i).map((n) => [`id${n}`, peerOf(n)])),
      };
      const routes = running.filter((n) => n !== i).map((n) => ({ remote_name: `n${n}` }));
      return {
        '/varz': { server_name: `n${i}`, ...varz },
        '/raftz': off.includes(i) && tMs > 0 ? {} : { SYS: { _meta_: meta } },
        '/routez': { num_routes: routes.length, routes },
        '/jsz': { account_details: [] },
        '/healthz': { status: 'ok' },
      }[path];
    }),
  });
  const { level, quorum } = moments.at(-1)?.cluster.status ?? assert.fail();
  return `${level}, ${quorum?.alive.optimistic} up`;
};

void test('peers that aren’t monitored count only while a server hears them', () => {
  assert.equal(verdictOn({ listed: 3, running: [1, 2, 3] }), 'at-risk, 3 up');
  assert.equal(verdictOn({ listed: 3, running: [1, 2] }), 'lost, 2 up');
  assert.match(verdictOn({ listed: 3, running: [1, 2, 4, 5] }), /^(?!lost).*, 4 up/);
});

void test('routes say nothing about servers behind a gateway', () => {
  assert.match(verdictOn({ listed: 3, running: [1, 2], varz: { gateway: { port: 7222 } } }), /4 up/);
});

void test('a server whose JetStream has shut down doesn’t count', () => {
  const all = [1, 2, 3, 4, 5];
  assert.match(verdictOn({ listed: 5, running: all, off: [4, 5] }), /^at-risk/);
  assert.match(verdictOn({ listed: 5, running: all, off: all }), /^lost/);
});
