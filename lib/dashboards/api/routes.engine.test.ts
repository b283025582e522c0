import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { answer, assertRejected, read, startQuorate } from '#lib/engine/testdata/quorate.ts';

const quorate = await startQuorate();
after(quorate.stop);

const DashboardSchema = z.looseObject({
  id: z.string(),
  version: z.int(),
  changedAt: z.iso.datetime(),
  name: z.string(),
  panels: z.array(z.looseObject({ kind: z.string(), title: z.string() })),
});
const ListSchema = z.object({
  dashboards: z.array(
    z.strictObject({
      id: z.string(),
      version: z.int(),
      changedAt: z.iso.datetime(),
      name: z.string(),
      panels: z.int(),
    }),
  ),
});
const create = (body: object) => read(DashboardSchema, 'POST /api/dashboards', { body });
const list = async () => (await read(ListSchema, 'GET /api/dashboards')).dashboards;
const removeAll = async (): Promise<void> => {
  for (const { id } of await list())
    assert.equal((await answer(`DELETE /api/dashboards/${id}`, { version: '*' })).status, 204);
  assert.deepEqual(await list(), []);
};

const panel = { kind: 'lines', title: 'Load', width: 6, queries: [{ expr: 'node_load1' }] };

test('a dashboard is created, listed, read, edited and deleted; nobody overwrites what they have not seen', async () => {
  const { status, body } = await answer('POST /api/dashboards', {
    body: { name: ' Hosts ', panels: [panel] },
  });
  assert.equal(status, 201);
  const created = DashboardSchema.parse(body);
  assert.partialDeepStrictEqual(created, { name: 'Hosts', version: 1, panels: [panel], variables: [] });
  const address = `/api/dashboards/${created.id}`;
  assert.deepEqual((await answer(`GET ${address}`)).body, created);
  await create({ name: 'Älteste' });
  await create({ name: 'Zoo' });
  assert.deepEqual(
    (await list()).map(({ name, panels }) => [name, panels]),
    [
      ['Älteste', 0],
      ['Hosts', 1],
      ['Zoo', 0],
    ],
  );

  const edited = await read(DashboardSchema, `PUT ${address}`, {
    version: 1,
    body: { name: 'Machines', panels: [panel, { ...panel, title: 'CPU' }] },
  });
  assert.deepEqual(
    [edited.id, edited.version, edited.panels.map(({ title }) => title)],
    [created.id, 2, ['Load', 'CPU']],
  );
  const change = { name: 'Lost' };
  await assertRejected([
    [`PUT ${address}`, 412, 'version-mismatch', 'at version 2, not 1', { version: 1, body: change }],
    [`DELETE ${address}`, 412, 'version-mismatch', 'at version 2, not 1', { version: 1 }],
    [`PUT ${address}`, 428, 'version-missing', 'If-Match', { body: change }],
    [`DELETE ${address}`, 428, 'version-missing', 'If-Match'],
  ]);
  assert.deepEqual((await answer(`GET ${address}`)).body, edited);
  assert.equal((await answer(`DELETE ${address}`, { version: 2 })).status, 204);
  await assertRejected([
    [`GET ${address}`, 404, 'not-found', created.id],
    [`PUT ${address}`, 404, 'not-found', created.id, { version: 2, body: change }],
    [`DELETE ${address}`, 404, 'not-found', created.id, { version: 2 }],
  ]);
  await removeAll();
});

test('an invalid dashboard is rejected with the place of the error, and nothing is stored', async () => {
  const post = 'POST /api/dashboards';
  const variable = { name: 'job' };
  await assertRejected([
    [post, 400, 'bad-request', 'name', { body: {} }],
    [post, 400, 'bad-request', 'name', { body: { name: '   ' } }],
    [post, 400, 'bad-request', 'name', { body: { name: 'x'.repeat(201) } }],
    [
      post,
      400,
      'bad-request',
      'panels.1.width',
      { body: { name: 'x', panels: [panel, { ...panel, width: 13 }] } },
    ],
    [post, 400, 'bad-request', 'panels.0.kind', { body: { name: 'x', panels: [{ ...panel, kind: 'map' }] } }],
    [
      post,
      400,
      'bad-request',
      'panels',
      { body: { name: 'x', panels: Array.from({ length: 501 }, () => panel) } },
    ],
    [
      post,
      400,
      'bad-request',
      'letters, digits',
      { body: { name: 'x', variables: [{ ...variable, name: 'a-b' }] } },
    ],
    [post, 400, 'bad-request', 'nmae', { body: { name: 'x', nmae: 'y' } }],
    [post, 415, 'not-json', 'application/json', { body: new URLSearchParams({ name: 'x' }) }],
  ]);
  assert.deepEqual(await list(), []);
});

test('a Grafana dashboard is imported, whatever its panels are, and can then be saved like any other', async () => {
  const post = 'POST /api/dashboards/grafana';
  const imported = await read(DashboardSchema, post, {
    body: {
      title: `Hosts ${'x'.repeat(300)}`,
      panels: [
        { type: 'graph', title: 'Load', targets: [{ expr: 'node_load1', legendFormat: '{{instance}}' }] },
        { type: 'worldmap', title: 'Map' },
        { type: 'text', title: 'Read me', options: { content: 'y'.repeat(19_000) } },
      ],
    },
  });
  assert.deepEqual(
    imported.panels.map(({ kind, title }) => [kind, title]),
    [
      ['lines', 'Load'],
      ['unsupported', 'Map'],
      ['text', 'Read me'],
    ],
  );
  assert.deepEqual(imported.missing, [
    {
      panel: 'Map',
      what: 'type',
      detail: 'worldmap',
      hidesData: true,
      message: 'Panels of this type can’t be shown here: worldmap',
    },
  ]);
  const { id, version, changedAt: _changedAt, ...body } = imported;
  assert.deepEqual((await read(DashboardSchema, post, { body })).panels, imported.panels);
  const saved = await read(DashboardSchema, `PUT /api/dashboards/${id}`, { version, body });
  assert.deepEqual(saved.panels, imported.panels);
  await removeAll();
  await assertRejected([
    [post, 400, 'bad-request', 'isn’t a Grafana dashboard', { body: { title: 'Rules' } }],
    [post, 400, 'bad-request', 'isn’t a Grafana dashboard', { body: { dashboard: { panels: [] } } }],
    [post, 400, 'bad-request', 'body', { body: [] }],
    [
      post,
      400,
      'bad-request',
      'panels.0.queries.0.expr',
      { body: { panels: [{ type: 'graph', targets: [{ expr: 'x'.repeat(20_001) }] }] } },
    ],
  ]);
  assert.deepEqual(await list(), []);
});

test('an import adds a dashboard, unless it names one to replace, which keeps its id', async () => {
  const post = 'POST /api/dashboards/grafana';
  const hosts = (title: string) => ({
    body: { title: 'Hosts', time: { from: 'now-1h' }, panels: [{ type: 'text', title }] },
  });
  const first = await read(DashboardSchema, post, hosts('First'));
  assert.partialDeepStrictEqual(first, { missing: [], differences: [{ what: 'time' }] });
  const second = await read(DashboardSchema, post, hosts('Second'));
  await read(DashboardSchema, `${post}?replace=${first.id}`, hosts('Third'));
  await assertRejected([
    [`${post}?replace=gone`, 404, 'not-found', 'gone', hosts('Fourth')],
    [`${post}?replace=${first.id}`, 400, 'bad-request', 'isn’t a Grafana dashboard', { body: {} }],
  ]);
  assert.equal((await list()).length, 2);
  const AuditSchema = z.object({
    changes: z.array(z.object({ action: z.string(), before: z.string().nullable() })),
  });
  const [replaced, added] = (await read(AuditSchema, 'GET /api/audit?limit=2')).changes;
  assert.deepEqual([replaced?.action, added?.action], ['changed', 'created']);
  assert.match(replaced?.before ?? '', /title: First/);
  for (const [{ id }, version, title] of [
    [first, 2, 'Third'],
    [second, 1, 'Second'],
  ] as const)
    assert.partialDeepStrictEqual(await read(DashboardSchema, `GET /api/dashboards/${id}`), {
      version,
      panels: [{ title }],
    });
  await removeAll();
});
