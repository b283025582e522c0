import assert from 'node:assert/strict';
import { test } from 'node:test';

import { etcd } from '#lib/systems/etcd/etcd.ts';
import { simulate } from '#lib/systems/testdata/simulate.ts';

import { ask } from './testdata/stops.ts';

test('no member may stop once writes queue up, even before that counts as an outage', () => {
  const answers = new Set<string>();
  simulate(etcd, {
    port: 2379,
    endMs: 25_000,
    serve: () => ({ outcome: 'denied', did: 'read' }),
    respond: (name, target, tMs) => {
      const route = target.kind === 'http' ? target.url.split('/').at(-1) : '';
      if (route === 'metrics') return { body: `etcd_server_proposals_pending ${Number(tMs > 0)}\n` };
      if (route === 'health') return { body: '{"health":"true"}' };
      if (route !== 'status') return { outcome: 'http-status', status: 404 };
      const header = { member_id: name.slice(1), cluster_id: '9' };
      return {
        body: JSON.stringify({ header, leader: '1', raftTerm: '2', raftIndex: '5', raftAppliedIndex: '5' }),
      };
    },
    inspect: (state, at, tMs) => {
      const { level, findings = [] } = state.groups.get('simulated')?.status() ?? {};
      if (tMs > -1000 && level !== 'lost')
        answers.add(`${findings[0]?.kind ?? 'well'}: ${ask(state, at, { node: ['n2'] }).answer}`);
    },
  });
  assert.deepEqual([...answers], ['well: yes', 'stalled: no']);
});
