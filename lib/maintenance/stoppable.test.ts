import assert from 'node:assert/strict';
import { test } from 'node:test';

import { KINDS } from '#lib/consensus/findings/registry.ts';
import { nextStepFor, stepOf } from '#lib/consensus/findings/stored.ts';
import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import { nodeCause } from '#lib/diagnosis/explain/node-cause.ts';
import { renderText } from '#lib/messages/render.ts';
import { galera } from '#lib/systems/galera/galera.ts';
import { simulate } from '#lib/systems/testdata/simulate.ts';

import { stoppableIn } from './stoppable.ts';
import { ask } from './testdata/stops.ts';

const STOPS = /(?:Next:|[.,]|then|and|you) (?:stop|restart|rebuild) (?!no|a master)|reinit/i;
const addressOf = (member: string) => `10.77.0.${member.slice(1)}:3306`;

/** What the cluster, its diagnosis and its nodes advise at the end, and what ok-to-stop says of the failing members. */
const adviceFor = ({ slow = [], frozen = [], killed = [] }: Record<string, string[]>) => {
  let last: { steps: string[]; why: string; answer: string; besideMaintenance: string[] } | undefined;
  simulate(galera, {
    port: 3306,
    endMs: 30_000,
    killed: Object.fromEntries(killed.map((member) => [member, 0])),
    serve: ({ host }, tMs) =>
      tMs > 0 && [...slow, ...frozen].includes(`n${host.at(-1)}`)
        ? { outcome: 'failed', did: 'read', error: 'no answer in time' }
        : { outcome: 'ok', did: 'read' },
    respond: (name, target, tMs) => {
      if (tMs > 0 && frozen.includes(name))
        return target.kind === 'tcp' ? {} : { outcome: 'timeout', status: null, accepted: true };
      const members = ['n1', 'n2', 'n3'].filter(
        (each) => tMs < 5000 || ![...frozen, ...killed].includes(each),
      );
      const isPrimary = members.length > 1;
      const status = {
        name,
        address: addressOf(name),
        clusterId: 'a',
        isPrimary,
        state: isPrimary ? 'Synced' : 'non-Primary',
        view: isPrimary ? String(9 - members.length) : null,
        size: members.length,
        weight: 1,
        members: members.map(addressOf),
        position: '5',
        alarms: tMs > 5000 && slow.length > 1 ? ['flow control'] : [],
      };
      return { body: JSON.stringify(status) };
    },
    inspect: (state, at, tMs) => {
      if (tMs < 29_000) return;
      const { clusters, nodes } = state.projection();
      const cluster = clusters.get('simulated') ?? assert.fail();
      const nodeOf = (id: string) => nodes.get(id) ?? assert.fail();
      const steps = [
        clusterSummary(cluster, nodeOf),
        ...[...frozen, ...killed].map((id) => nodeCause(nodeOf(id), [cluster])),
      ].flatMap((each) => (each?.next ? renderText(each.next, 'en') : []));
      last = {
        steps,
        why: renderText(cluster.why ?? cluster.sentence, 'en'),
        answer: ask(state, at, { node: [...slow, ...frozen, ...killed] }).answer,
        besideMaintenance: stoppableIn(
          state,
          state.groups.get('simulated') ?? assert.fail(),
          new Set(['n1']),
          at,
        ),
      };
    },
  });
  return last ?? assert.fail();
};

test('members that hold up requests aren’t stopped if the cluster needs them', () => {
  const { steps, why, answer } = adviceFor({ slow: ['n2', 'n3'] });
  assert.match(why, /^n2, n3 are slow to apply.*flow control/);
  assert.equal(answer, 'no');
  assert.match(steps[0] ?? '', /^Next: run SHOW PROCESSLIST on n2, n3/);
});

test('one such member may stop, unless another one is in maintenance', () => {
  const { steps, answer, besideMaintenance } = adviceFor({ slow: ['n3'] });
  assert.equal(answer, 'yes');
  assert.match(steps[0] ?? '', /^Next: stop n3/);
  assert.deepEqual(besideMaintenance, []);
});

test('a frozen member is restarted only if the others can do without it', () => {
  const one = adviceFor({ frozen: ['n3'] });
  assert.equal(one.answer, 'yes');
  assert.equal(one.steps.length, 2);
  for (const step of one.steps) assert.match(step, /^Next: restart n3/);
  const two = adviceFor({ frozen: ['n2', 'n3'] });
  assert.equal(two.answer, 'no');
  assert.equal(two.steps.length, 3);
  for (const step of two.steps) assert.doesNotMatch(step, STOPS);
});

test('members whose processes have ended are restarted, even without a quorum', () => {
  assert.match(adviceFor({ killed: ['n2', 'n3'] }).steps.at(-1) ?? '', /^Next: restart n3/);
});

test('no kind of finding advises a stop that wasn’t allowed', () => {
  for (const [kind, { effect }] of Object.entries(KINDS)) {
    const state = { meaning: 'state.unusual', remedy: 'next.restart', remedyStops: true } as const;
    const finding = { kind, effect, subjects: ['n1', 'n2'], state };
    const cluster = { name: 'kv', system: 'etcd' };
    const does = stepOf(finding, cluster, () => undefined)?.does;
    const stops = (stoppable: string[], moreSubjects = 0) => {
      const step = nextStepFor({ ...finding, moreSubjects }, { ...cluster, stoppable });
      return step !== null && STOPS.test(renderText(step, 'en').replace('stop writes', ''));
    };
    assert.deepEqual(
      [stops(['n1']), stops(['n1', 'n2'], 1), stops(['n1', 'n2'])],
      [false, false, does === 'stop' || does === 'erase'],
      kind,
    );
  }
});
