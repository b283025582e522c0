import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { ClusterSchema, TimelineSchema } from '#lib/status/schema.ts';
import { ALERT_ID, instantOf, outage } from '#lib/engine/testdata/outage.ts';
import { answer, assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { startRaft } from '#lib/engine/testdata/servers.ts';

import { IncidentPageSchema, IncidentsSchema } from './schema.ts';
import type { IncidentPageDto, IncidentsDto } from './schema.ts';

const kv = await startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], '7');
const quorate = await startQuorate({ config: `clusters: [${kv.config}]\n`, history: outage });
after(async () => {
  await quorate.stop();
  await kv.stop();
});

const readIncidents = (query: string): Promise<IncidentsDto> =>
  read(IncidentsSchema, `GET /api/incidents?${query}`);
const readIncident = (id: string, query = ''): Promise<IncidentPageDto> =>
  read(IncidentPageSchema, `GET /api/incidents/${id}?${query}`);

test('an incident is shown as it was at each time: open, ending, closed, and not yet there', async () => {
  for (const [minutes, state, owner, counts] of [
    [10.5, 'open', null, { open: 1, critical: 0, unowned: 1 }],
    [15, 'open', 'Ann', { open: 1, critical: 0, unowned: 0 }],
    [20.5, 'ending', 'Ann', { open: 0, critical: 0, unowned: 0 }],
    [22, 'closed', 'Ann', { open: 0, critical: 0, unowned: 0 }],
  ] as const) {
    const found = await readIncidents(`at=${instantOf(minutes)}`);
    assert.deepEqual(
      found.incidents.map((each) => [each.id, each.state, each.owner]),
      [['1', state, owner]],
    );
    assert.deepEqual(found.counts, counts);
    const one = await readIncident('1', `at=${instantOf(minutes)}`);
    assert.deepEqual([one.at, one.state, one.owner], [instantOf(minutes), state, owner]);
  }
  assert.deepEqual((await readIncidents(`at=${instantOf(9)}`)).incidents, []);
});

test('incidents are found by state, cluster, and words about them', async () => {
  for (const [query, ids] of [
    ['state=closed', ['1']],
    ['state=open,ending', []],
    ['cluster=orders', ['1']],
    ['cluster=elsewhere', []],
    ['q=ANN+o-1', ['1']],
    ['q=%231+refused', ['1']],
    ['q=ann+o-2', []],
  ] as const)
    assert.deepEqual(
      (await readIncidents(query)).incidents.filter(({ state }) => state === 'closed').map(({ id }) => id),
      ids,
      query,
    );
});

test('a closed incident keeps its history, its alerts and its impact', async () => {
  const incident = await readIncident('1');
  assert.match(incident.news[0]?.text ?? '', /^o-1 has been down since .* \(connection refused\)\.$/);
  assert.deepEqual(
    incident.history.filter(({ isMinor }) => !isMinor).map(({ kind }) => kind),
    [
      'node.down',
      'leader.lost',
      'leader.elected',
      'alert.firing',
      'incident.owned',
      'node.up',
      'cluster.level',
      'alert.resolved',
      'incident.closed',
    ],
  );
  assert.deepEqual(
    incident.alerts.map(({ id, state, resolvedAt }) => [id, state, resolvedAt]),
    [[ALERT_ID, 'resolved', instantOf(20.1)]],
  );
  assert.partialDeepStrictEqual(incident.impacts, [
    { cluster: 'orders', leaderlessMs: 6000, atRiskMs: 9.9 * 60_000, lostMs: 0, elections: 1 },
  ]);
});

test('its alerts at a past time are those of that time', async () => {
  const during = await readIncident('1', `at=${instantOf(15)}`);
  assert.deepEqual(
    during.alerts.map(({ id, state }) => [id, state]),
    [[ALERT_ID, 'firing']],
  );
  const { alerts } = await read(AlertsSchema, `GET /api/alerts?incident=1&at=${instantOf(15)}`);
  assert.partialDeepStrictEqual(alerts, [{ fired24h: 1, notification: { state: 'sent', receiver: 'ops' } }]);
});

test('the timeline of a cluster has the alerts about its members', async () => {
  const range = `from=${instantOf(0)}&to=${instantOf(30)}`;
  const { lanes } = await read(TimelineSchema, `GET /api/timeline?cluster=orders&kinds=alert&${range}`);
  assert.deepEqual(
    lanes.map(({ subject, segments }) => [subject, segments.map(({ from, to }) => [from, to])]),
    [[ALERT_ID, [[instantOf(10.1), instantOf(20.1)]]]],
  );
});

test('an outage opens an incident that a user can take, hand back and comment on', async () => {
  await kv.kill('kv-3');
  const { id } = await eventually(
    'an incident',
    async () => (await readIncidents('state=open')).incidents[0],
  );
  assert.equal(id, '2', 'numbers go on after a restart');
  const alert = await eventually('the built-in rule fires', async () => {
    const { alerts } = await read(AlertsSchema, 'GET /api/alerts?cluster=kv&state=firing');
    return alerts.find(({ rule }) => rule === 'NodeDown');
  });
  assert.deepEqual([alert.node, alert.incident], ['kv-3', id]);
  const { summary } = await read(ClusterSchema, 'GET /api/clusters/kv');
  assert.equal(summary.firing.critical, 0);

  const own = (owner: string | null) => answer(`PUT /api/incidents/${id}/owner`, { body: { owner } });
  assert.equal((await own(' Ben ')).status, 204);
  const acknowledgedBy = async () =>
    (await readIncident(id)).alerts.map(({ acknowledgement }) => acknowledgement?.by ?? null);
  assert.equal((await readIncident(id)).owner, 'Ben');
  assert.deepEqual([...new Set(await acknowledgedBy())], ['Ben'], 'who takes it acknowledges its alerts');
  assert.equal((await own(null)).status, 204);
  assert.equal((await readIncident(id)).owner, null);
  assert.deepEqual([...new Set(await acknowledgedBy())], [null]);
  const note = { note: 'kv-3 was\nkilled', author: 'Ben' };
  assert.equal((await answer(`POST /api/incidents/${id}/notes`, { body: note })).status, 204);
  const { history } = await readIncident(id);
  assert.partialDeepStrictEqual(
    history.findLast(({ kind }) => kind === 'annotation'),
    {
      kind: 'annotation',
      actor: 'Ben',
      title: { text: note.note },
    },
  );
  assert.deepEqual(
    (await readIncidents('limit=1')).incidents.map((each) => each.id),
    ['2'],
  );
  const next = (await readIncidents('limit=1')).next;
  assert.deepEqual(
    (await readIncidents(`limit=1&cursor=${next}`)).incidents.map((each) => each.id),
    ['1'],
  );
});

test('a closed incident can still be commented on, but no longer taken', async () => {
  assert.equal(
    (await answer('POST /api/incidents/1/notes', { body: { note: 'The fan was broken.' } })).status,
    204,
  );
  const { history } = await readIncident('1');
  assert.partialDeepStrictEqual(
    history.findLast(({ kind }) => kind === 'annotation'),
    { kind: 'annotation', actor: 'local' },
  );
  await assertRejected([
    [
      'PUT /api/incidents/1/owner',
      404,
      'not-found',
      'no open incident has the number 1',
      { body: { owner: 'Ben' } },
    ],
    [
      'POST /api/incidents/99/notes',
      404,
      'not-found',
      'no incident has the number 99',
      { body: { note: 'x' } },
    ],
    ['GET /api/incidents/99', 404, 'not-found', 'no incident has the number 99'],
    [`GET /api/incidents/1?at=${instantOf(9)}`, 404, 'not-found', 'no incident has the number 1'],
    ['PUT /api/incidents/1/owner', 400, 'bad-request', /^owner: /, { body: { owner: ' ' } }],
    ['POST /api/incidents/1/notes', 400, 'bad-request', /^note: /, { body: { note: 'x'.repeat(4001) } }],
    ['GET /api/incidents?state=over', 400, 'bad-request', 'state: "over" is not one of open, ending, closed'],
  ]);
});
