import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, afterEach, before, test } from 'node:test';

import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { SilenceSchema } from '#lib/alerting/silences/api/schema.ts';
import {
  answer,
  assertRejected,
  eventually,
  read,
  send,
  startQuorate,
} from '#lib/engine/testdata/quorate.ts';
import { serveWebhook, startRaft } from '#lib/engine/testdata/servers.ts';
import { IncidentsSchema } from '#lib/incidents/api/schema.ts';
import { ClustersSchema, NodesSchema } from '#lib/status/schema.ts';

import {
  MaintenanceSchema,
  MaintenancesSchema,
  ProgressSchema,
  RestartPlanSchema,
  StopAnswerSchema,
} from './schema.ts';

const three = await startRaft('three', ['t0', 't1', 't2'], '7');
const five = await startRaft('five', ['f0', 'f1', 'f2', 'f3', 'f4'], '7');
const pager = await serveWebhook();
const quorate = await startQuorate({
  config: `clusters: [${three.config}, ${five.config}]
notify:
  route: { receiver: pager, group_wait: 0s, group_interval: 1h, group_by: [alertname] }
  receivers: [{ name: pager, webhook_configs: [{ url: "http://${pager.address}" }] }]`,
});
after(async () => {
  await quorate.stop();
  await Promise.all([three.stop(), five.stop(), pager.stop()]);
});

const ask = (query: string) => read(StopAnswerSchema, `GET /api/ok-to-stop?${query}`);
/** On a busy machine a heartbeat may be late, so that the answer is unknown for a moment. */
const known = (query: string) =>
  eventually(query, async () => {
    const found = await ask(query);
    const isPlain = found.clusters.every(
      (each) =>
        each.answer !== 'unknown' &&
        each.notCounted.every(({ obstacle }) => ['down', 'maintenance'].includes(obstacle)),
    );
    return isPlain && found;
  });
const begin = (body: object) =>
  eventually('it begins', () => read(MaintenanceSchema, 'POST /api/maintenance', { body }));
const list = async () => (await read(MaintenancesSchema, 'GET /api/maintenance')).maintenances;
const flagged = async () =>
  (await read(NodesSchema, 'GET /api/nodes')).nodes
    .flatMap(({ id, flags }) => (flags.includes('maintenance') ? id : []))
    .sort();
const alerts = async () => (await read(AlertsSchema, 'GET /api/alerts')).alerts;
const paged = () =>
  pager.received
    .flatMap(({ body }) => (body as { alerts: { labels: Record<string, string> }[] }).alerts)
    .filter(({ labels }) => labels.monitor === undefined)
    .map(({ labels }) => `${labels.alertname} ${labels.node ?? labels.cluster ?? labels.title}`);

before(() => eventually('all are read', async () => (await ask('host=h0')).answer === 'yes'));
afterEach(async () => {
  for (const { id } of await list()) assert.equal((await send(`DELETE /api/maintenance/${id}`)).status, 204);
});

test('the answer covers every cluster on a host', async () => {
  const summary = async (query: string) => {
    const found = await known(query);
    return [
      found.answer,
      ...found.clusters.map((each) => `${each.id} ${each.margin} ${each.stopsLeader}`).sort(),
    ];
  };
  assert.deepEqual(await summary('host=h0'), ['yes', 'five 1 true', 'three 0 true']);
  assert.deepEqual(await summary('host=h1&host=h2'), ['no', 'five 0 false', 'three -1 false']);
  assert.deepEqual(await summary('zone=b&node=f2'), ['no', 'five -1 false', 'three 0 false']);
});

test('what selects nothing, or is misspelled, is an error', () =>
  assertRejected([
    ['GET /api/ok-to-stop', 400, 'bad-request', 'name what stops'],
    ['GET /api/ok-to-stop?host=', 400, 'bad-request', 'empty'],
    ['GET /api/ok-to-stop?host=h0&host=h9', 404, 'not-found', 'no host is named "h9"'],
    ['GET /api/ok-to-stop?host=h0&zones=b', 400, 'bad-request', 'zones'],
    ['POST /api/maintenance', 400, 'bad-request', 'zones', { body: { host: ['h0'], zones: ['b'] } }],
    ['POST /api/maintenance', 404, 'not-found', 'h9', { body: { host: ['h9'], force: true } }],
    ['POST /api/maintenance', 409, 'not-safe', 'three', { body: { node: ['t0', 't1'] } }],
  ]));

test('of callers at the same time only one gets the spare member, and forcing is audited', async () => {
  const statuses = await eventually('one begins', async () => {
    const all = await Promise.all(
      ['h0', 'h1', 'h2'].map((host) => answer('POST /api/maintenance', { body: { host: [host] } })),
    );
    return all.some(({ status }) => status === 201) && all.map(({ status }) => status);
  });
  assert.deepEqual(
    statuses.toSorted((a, b) => a - b),
    [201, 409, 409],
  );
  const won = statuses.indexOf(201);
  assert.deepEqual(await flagged(), [`f${won}`, `t${won}`]);
  const body = { id: randomUUID(), node: [`t${(won + 1) % 3}`], force: true };
  assert.deepEqual(await begin(body), await begin(body));
  assert.deepEqual(
    (await list()).map(({ force }) => force),
    [false, true],
  );
  await eventually('the audit log has it', async () =>
    (await (await send('GET /api/audit')).text()).includes('force: true'),
  );
});

test('a planned silence reserves the nodes that it names, and a reservation is extended as a silence', async () => {
  const draft = { forMs: 600_000, createdBy: 'ops', title: 'Disks' };
  await read(SilenceSchema, 'POST /api/silences', { body: { ...draft, matchers: ['node="t1"'] } });
  await read(SilenceSchema, 'POST /api/silences', {
    body: { ...draft, matchers: ['node="f1"', 'alertname="Slow"'] },
  });
  assert.equal((await known('node=t2')).answer, 'no');
  await eventually('it is flagged', async () => (await flagged()).join() === 't1');
  const { id, endsAt } = await begin({ node: ['f3'], forMs: 60_000 });
  const edit = (matcher: string) =>
    answer(`PUT /api/silences/${id}`, { version: '*', body: { ...draft, matchers: [matcher] } });
  assert.deepEqual([(await edit('node="f3"')).status, (await edit('node="f4"')).status], [200, 409]);
  const extended = await read(MaintenanceSchema, `GET /api/maintenance/${id}`);
  assert.deepEqual([extended.node, extended.endsAt > endsAt], [['f3'], true]);
});

test('the restart plan has the leader last, and the places that can’t be lost', async () => {
  await begin({ node: ['f2'] });
  await eventually('the plan', async () => {
    const { order, singlePoints } = await read(RestartPlanSchema, 'GET /api/clusters/five/restart-plan');
    assert.deepEqual(
      order.map(({ node }) => node),
      ['f2', 'f1', 'f3', 'f4', 'f0'],
    );
    assert.deepEqual(
      singlePoints?.map(({ kind, name }) => `${kind} ${name}`),
      ['zone a', 'zone b'],
    );
    return true;
  });
});

test('a maintenance pages nobody, but a further failure, a lost quorum and an overrun do', async () => {
  const { id } = await begin({ host: ['h1'], title: 'Kernel' });
  await Promise.all([three.kill('t1'), five.kill('f1')]);
  await send('POST /api/v2/alerts', { body: [{ labels: { alertname: 'HostDown', instance: 'h1:9100' } }] });
  await eventually('all are withheld', async () => {
    const withheld = (await alerts()).flatMap(({ rule, silencedBy }) =>
      silencedBy.includes(id) ? rule : [],
    );
    return withheld.sort().join() === 'HostDown,NodeDown,NodeDown,QuorumAtRisk';
  });
  assert.deepEqual(paged(), []);
  assert.deepEqual((await read(IncidentsSchema, 'GET /api/incidents')).incidents, []);
  assert.match(JSON.stringify(await read(ClustersSchema, 'GET /api/clusters')), /In maintenance: t1/);
  const waiting = async () =>
    (await read(ProgressSchema, `GET /api/maintenance/${id}/progress`)).waiting
      .map(({ node }) => node)
      .sort();
  assert.deepEqual(await waiting(), ['f1', 't1']);

  // The withheld alerts have opened its group, whose next turn would be in an hour.
  await three.kill('t2');
  await eventually('it pages', async () =>
    ['NodeDown t2', 'QuorumLost three'].every((each) => paged().includes(each)),
  );
  assert.ok(!paged().includes('NodeDown t1'));
  await Promise.all([three.revive('t1'), three.revive('t2')]);

  await read(SilenceSchema, `PUT /api/silences/${id}`, {
    version: '*',
    body: { matchers: ['host="h1"'], forMs: 2000, createdBy: 'ops' },
  });
  await eventually('the overrun pages', async () => paged().includes('MaintenanceOverrun Kernel'));
  assert.deepEqual([(await list())[0]?.state, await flagged()], ['overdue', []]);
  const body = { matchers: ['host="h1"'], forMs: 60_000, createdBy: 'ops' };
  assert.equal((await send(`PUT /api/silences/${id}`, { version: '*', body })).status, 409);
  await five.revive('f1');
  await eventually('it is over', async () => (await list()).length === 0);
  await eventually('it resolves', async () =>
    (await alerts()).every(({ rule, state }) => rule !== 'MaintenanceOverrun' || state === 'resolved'),
  );
});
