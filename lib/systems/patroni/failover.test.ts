import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ask } from '#lib/maintenance/testdata/stops.ts';

import { simulate } from '../testdata/simulate.ts';
import { patroni } from './patroni.ts';

interface Story {
  /** What a replica adds to its status. */
  readonly replica?: object;
  readonly config?: object;
  /** The role of replicas in `/cluster`. */
  readonly role?: string;
  readonly unlisted?: string;
  readonly late?: string;
}

/** The margin, the findings, and whether the primary may stop alone and together with a replica. */
const shown = ({ replica, config = {}, role = 'replica', unlisted, late }: Story): string => {
  let answers: string[] = [];
  const moments = simulate(patroni, {
    port: 8008,
    endMs: 0,
    inspect: (state, at, tMs) => {
      if (tMs === 0) answers = [['n1'], ['n1', 'n2']].map((node) => ask(state, at, { node }).answer);
    },
    respond: (name, target, tMs) => {
      assert.ok(target.kind === 'http');
      const leads = name === 'n1';
      const members = ['n1', 'n2', 'n3']
        .filter((each) => each !== unlisted)
        .map((each) => ({ name: each, role: each === 'n1' ? 'leader' : role }));
      const own = { state: 'running', timeline: 1, patroni: { name }, dcs_last_seen: Math.floor(tMs / 1000) };
      const replication = role === 'quorum_standby' ? [{ application_name: 'n2', sync_state: 'quorum' }] : [];
      const status = leads
        ? { ...own, role: 'primary', xlog: { location: 1 }, replication }
        : {
            ...own,
            role: 'replica',
            replication_state: 'streaming',
            xlog: { replayed_location: 1 },
            ...replica,
          };
      const { pathname } = new URL(target.url);
      if (pathname === '/liveness') return { status: name === late ? 503 : 200, body: '' };
      const bodies: Record<string, object> = {
        '/leader': status,
        '/cluster': { members },
        '/config': config,
      };
      return {
        status: pathname === '/leader' && !leads ? 503 : 200,
        body: JSON.stringify(bodies[pathname] ?? []),
      };
    },
  });
  const { quorum, findings = [] } = moments.at(-1)?.cluster.status ?? assert.fail();
  const kinds = findings.map(({ kind, subjects }) => [kind, ...subjects].join(' '));
  return [`margin ${quorum?.margin.optimistic}`, ...kinds, ...answers].join(', ');
};

test('two asynchronous replicas can each take over alone', () => {
  assert.equal(shown({}), 'margin 2, yes, yes');
});

test('a replica whose watchdog has failed is never promoted', () => {
  assert.equal(
    shown({ replica: { watchdog_failed: true } }),
    'margin 0, no-spare, state-fault n2 n3, alarm, passive n2 n3, no, no',
  );
});

test('with quorum commit, a successor needs the answers of those that may have the last commit', () => {
  const role = 'quorum_standby';
  assert.equal(shown({ role, config: { synchronous_mode: 'quorum' } }), 'margin 1, yes, no');
  assert.equal(
    shown({ role, config: { synchronous_mode: 'quorum', synchronous_node_count: 2 } }),
    'margin 2, yes, yes',
  );
});

test('a replica whose main loop hangs doesn’t count', () => {
  for (const story of [{ unlisted: 'n3' }, { late: 'n3' }])
    assert.equal(shown(story), 'margin 1, passive n3, yes, no');
});
