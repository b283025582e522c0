import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { incidentOfAlert } from '#lib/alerting/incident-of-alert.ts';
import { plainGroup } from '#lib/consensus/plain-group.ts';
import { AlertStatusSchema } from '#lib/events/projection.ts';
import { apply, liveProjection } from '#lib/events/reduce.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import { refusal } from '#lib/model/refusal.ts';
import { logFailedTasks } from '#lib/runtime/testdata/failed-tasks.ts';
import { createStateLog } from '#lib/storage/state-log.ts';

import { createIncidents } from './incidents.ts';

const START = Date.UTC(2026, 0, 1);

/** Incidents of a group of three nodes, with a store that the test can break. */
const start = () => {
  const state = { now: START, isDiskFull: false, isRefusing: false };
  const clock = { wall: () => state.now, mono: () => state.now };
  const projection = liveProjection();
  const emitted: string[] = [];
  const stopping = new AbortController();
  after(() => stopping.abort());
  const log = createStateLog({
    ...{ clock, boot: 'b', monitor: 'm', signal: stopping.signal },
    commit: async ({ events = [] }) => {
      if (state.isDiskFull) throw new Error('database or disk is full');
      if (state.isRefusing) throw refusal('change-refused', 'constraint failed');
      for (const event of events) {
        apply(projection, event);
        emitted.push(`${event.kind} by ${event.actor}`);
      }
    },
  });
  const become = (states: Readonly<Record<string, NodeState>>): void => {
    const members = Object.entries(states).map(([node, each]) => ({
      node,
      labels: {},
      state: each,
      readError: null,
    }));
    projection.clusters.set('edge', plainGroup('edge', 'heartbeats', members, null, state.now));
    for (const { node: id, state: each } of members)
      projection.nodes.set(id, {
        ...{ id, name: id, labels: {}, state: each, flags: [], since: state.now },
        certainty: { kind: 'inferred', confidence: 1 },
        incarnation: { id: null, startedAt: null },
      });
  };
  return {
    state,
    projection,
    emitted,
    become,
    ...createIncidents({ clock, log, projection: () => projection }),
  };
};

test('an incident opens once, however many evaluations run at the same time, and after the disk has room again', async () => {
  const { state, emitted, become, evaluate, service } = start();
  become({ e1: 'up', e2: 'up', e3: 'up' });
  await evaluate();
  become({ e1: 'down', e2: 'up', e3: 'up' });
  state.isDiskFull = true;
  await evaluate();
  assert.deepEqual([service.list().open, emitted], [[], []]);
  state.isDiskFull = false;
  await Promise.all([evaluate(), evaluate(), evaluate()]);
  assert.deepEqual(emitted, ['incident.opened by null']);
  const { open, count } = service.list();
  assert.deepEqual([open.map(({ id, nodes }) => [id, nodes]), count], [[['1', ['e1']]], 1]);
});

test('a new incident doesn’t get the number that an alert has kept from before a restore', async () => {
  const { projection, become, evaluate, service } = start();
  const alert = {
    id: 'r/1',
    ruleId: 'r',
    rule: 'Down',
    labels: {},
    annotations: {},
    state: 'firing',
    since: START,
    firedAt: START,
    incident: '7',
  };
  projection.alerts.set(
    alert.id,
    AlertStatusSchema.parse({ ...alert, severity: 'critical', value: null, limit: null, forMs: 0 }),
  );
  become({ e1: 'down', e2: 'up' });
  await evaluate();
  assert.equal(service.list().open[0]?.id, '8');
});

test('only open incidents can be taken over; notes can be added to every incident that there was', async () => {
  const { state, projection, emitted, become, evaluate, service } = start();
  await assert.rejects(service.own('1', 'ada', 'ada'), { code: 'not-found', message: /number 1/ });
  become({ e1: 'down', e2: 'up' });
  await evaluate();
  await service.own('1', 'ada', 'ada');
  assert.equal(service.list().open[0]?.owner, 'ada');
  await service.own('1', null, 'bob');
  assert.equal(service.list().open[0]?.owner, null);
  become({ e1: 'up', e2: 'up' });
  for (const seconds of [0, 61]) {
    state.now += seconds * 1000;
    await evaluate();
  }
  assert.equal(projection.incidents.size, 0);
  await assert.rejects(service.own('1', 'ada', 'ada'), { code: 'not-found' });
  await service.note('1', 'the switch was replaced', 'ada');
  assert.equal(emitted.at(-1), 'annotation by ada');
  for (const id of ['0', '2', '01', '1 ', '1e0', ''])
    await assert.rejects(service.note(id, 'x', 'ada'), { code: 'not-found' }, id);
});

test('an alert belongs to the incident of its node, unless it was active long before', async () => {
  const { projection, become, evaluate } = start();
  become({ e1: 'down', e2: 'up' });
  await evaluate();
  const incidentOf = (node: string, activeAt: number, incident?: string): string | undefined =>
    incidentOfAlert(projection, { id: 'r/1', incident, labels: { node }, activeAt });
  assert.equal(incidentOf('e1', START), '1');
  assert.equal(incidentOf('e1', START - 60_000), '1');
  assert.equal(incidentOf('e1', START - 60_001), undefined);
  assert.equal(incidentOf('e2', START), undefined);
  assert.equal(incidentOf('e2', START, '7'), '7', 'it keeps the one that it was assigned to');
  const ofInstance = (instance: string): string | undefined =>
    incidentOfAlert(projection, { id: 'external/1', labels: { instance }, activeAt: START });
  assert.deepEqual([ofInstance('e1'), ofInstance('e2')], ['1', undefined], 'as Prometheus names nodes');
});

test('reports that the store refuses an incident, but leaves a full disk to its own alert', async (t) => {
  const failed = logFailedTasks(t);
  const { state, become, evaluate } = start();
  become({ e1: 'down', e2: 'up', e3: 'up' });
  state.isDiskFull = true;
  await evaluate();
  Object.assign(state, { isDiskFull: false, isRefusing: true });
  await evaluate();
  assert.deepEqual(failed, ['storing incidents: nothing was changed: constraint failed']);
});
