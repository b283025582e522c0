import assert from 'node:assert/strict';
import { test } from 'node:test';

import { explained } from '#lib/diagnosis/summary/testdata/explained.ts';

import { zookeeper } from './zookeeper.ts';

/** The level and the explanation, if the third server says this. */
const shown = (srvr: string, mntr: (tMs: number) => string = () => ''): string => {
  const { last, moments } = explained(
    {
      endMs: 15_000,
      respond: (member, target, tMs) => {
        if (target.kind !== 'tcp' || target.send === 'conf') return { outcome: 'refused', status: null };
        if (target.send === 'mntr') return { body: member === 'n3' ? mntr(tMs) : '' };
        const mode = { n1: 'Mode: leader', n2: 'Mode: follower' }[member] ?? srvr;
        return { body: `Zxid: 0x100000001\n${mode}\n` };
      },
    },
    zookeeper,
    2181,
  );
  return `${moments.at(-1)?.cluster.status.level}: ${last}`;
};

test('a server outside the quorum is quoted', () => {
  assert.match(
    shown('Mode: follower', () => 'zk_digest_mismatches_count\t0'),
    /^healthy/,
  );
  assert.match(shown('Mode: read-only'), /n3 is in no quorum.*“Mode: read-only”/);
  assert.match(
    shown('Mode: follower', () => 'zk_digest_mismatches_count\t10'),
    /n3 has found data/,
  );
});

test('a limit that only refuses another address is no outage', () => {
  assert.match(
    shown('Mode: follower', (tMs) => `zk_connection_rejected\t${Math.max(0, tMs)}`),
    /^degraded: n3 has refused new clients/,
  );
});
