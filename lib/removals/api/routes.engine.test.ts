import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';

import { z } from 'zod';

import { objectiveDraft } from '#lib/engine/testdata/engine.ts';
import {
  answer,
  assertRejected,
  eventually,
  read,
  send,
  startQuorate,
} from '#lib/engine/testdata/quorate.ts';
import type { Quorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { RemovalPreviewSchema } from './schema.ts';

let quorate: Quorate;
/** As release 0.5.0 has stored a receiver that was deleted. */
const DELETED = (['created', 'deleted'] as const).map((change, i) => ({
  id: 'ch-deleted',
  version: i + 1,
  change,
  draft: { kind: 'webhook', name: 'gone', url: 'http://127.0.0.1:1/LEFT-BEHIND', sendResolved: true },
  at: 1000 + i,
  actor: null,
}));
before(
  async () => (quorate = await startQuorate({ history: { events: [], change: { receivers: DELETED } } })),
);
after(() => quorate.stop());

const Thing = z.looseObject({ id: z.string() });
const create = async (collection: string, body: object): Promise<string> =>
  (await read(Thing, `POST /api/${collection}`, { body })).id;
const list = async (collection: string): Promise<z.output<typeof Thing>[]> =>
  z
    .array(Thing)
    .parse(Object.values(await read(z.looseObject({}), `GET /api/${collection}`)).find(Array.isArray));
const change = async (line: string, body: object): Promise<void> =>
  assert.deepEqual(await answer(line, { body }), { status: 204, body: null });
const remove = (kind: string, ...ids: string[]): Promise<void> => change('POST /api/removals', { kind, ids });
const undo = (kind: string, ...ids: string[]): Promise<void> =>
  change('POST /api/removals/undo', { kind, ids });
const preview = (kind: string, ...ids: string[]) =>
  read(RemovalPreviewSchema, 'POST /api/removals/preview', { body: { kind, ids } });
const effects = async (kind: string, ...ids: string[]): Promise<Record<string, string[]>> =>
  Object.fromEntries((await preview(kind, ...ids)).effects.map(({ text, names }) => [text.code, names]));
const filesWith = (text: string): string[] =>
  globSync('*.db*', { cwd: quorate.folder }).filter((file) =>
    readFileSync(path.join(quorate.folder, file)).includes(text),
  );

const SHIFTS = { starts: '2026-01-05T09:00', every: 'week', timeZone: 'UTC' };
const RULE = { group: 'own', kind: 'alert', name: 'Slow', expr: 'vector(1)' };

test('the secrets of a receiver that an earlier release has deleted are erased at the start', async () => {
  await eventually('they are gone', () => filesWith('LEFT-BEHIND').length === 0);
  assert.notDeepEqual(filesWith('ch-deleted'), []);
});

test('a receiver names what depends on it, takes its secrets off the disk, and comes back whole', async (t) => {
  const paths: string[] = [];
  const pager = await serve((request, response) => {
    paths.push(request.url ?? '');
    response.end();
  });
  t.after(pager.stop);
  const draft = {
    name: 'pager',
    url: `http://${pager.address}/FIRST-SECRET`,
    matchers: ['severity="critical"'],
    groupWaitMs: 0,
  };
  const id = await create('receivers', draft);
  await read(Thing, `PUT /api/receivers/${id}`, {
    version: 1,
    body: { ...draft, url: `http://${pager.address}/SECOND-SECRET` },
  });
  const chat = await create('receivers', {
    name: 'chat',
    url: `http://${pager.address}/chat`,
    matchers: ['team="db"'],
  });
  await create('routes', { receiver: id, matchers: ['team="web"'], continue: false });
  const rotation = await create('rotations', { ...SHIFTS, name: 'duty', receivers: [id] });
  const rule = await create('rules', { ...RULE, labels: { team: 'db', quorate_receiver: 'pager' } });
  await eventually('it is paged', async () =>
    (await list('receivers')).some((each) => each.id === id && each.last !== null && each.waiting === 0),
  );

  assert.deepEqual(await effects('receiver', id), {
    'removal.unheard': ['anything that isn’t a cluster or check'],
    'removal.receiver.rules': ['Slow'],
    'removal.receiver.open': ['Slow'],
    'removal.receiver.routes': ['severity="critical" → pager', 'team="web" → pager'],
    'removal.receiver.rotations': ['duty'],
  });
  assert.match((await preview('receiver', id)).effects[1]?.text.text ?? '', /for example to chat/);
  await remove('rule', rule);

  const routes = async (): Promise<unknown[]> =>
    (await list('routes')).map(({ version: _ofList, ...route }) => route);
  const were = await routes();
  assert.notDeepEqual(filesWith('-SECRET'), []);
  await assertRejected([
    [
      'POST /api/removals',
      412,
      'version-mismatch',
      'read it again',
      { body: { kind: 'receiver', ids: [id], version: 1 } },
    ],
  ]);
  await remove('receiver', id);
  assert.deepEqual(filesWith('-SECRET'), []);

  const namesake = await create('receivers', { ...draft, isRouted: false });
  const again = { body: { kind: 'receiver', ids: [id] } };
  await assertRejected([
    ['POST /api/removals/undo', 409, 'conflict', 'another receiver is called "pager"', again],
  ]);
  await remove('receiver', namesake);
  await undo('receiver', id);
  await assertRejected([['POST /api/removals/undo', 404, 'not-found', 'nothing to bring back', again]]);
  assert.deepEqual(await routes(), were);
  assert.partialDeepStrictEqual(await list('rotations'), [{ id: rotation, shift: { receiver: 'pager' } }]);
  paths.length = 0;
  await send(`POST /api/receivers/${id}/test`, { body: {} });
  assert.ok(paths.includes('/SECOND-SECRET'));

  await remove('route', (await list('routes'))[1]?.id ?? '');
  await undo('route', z.array(Thing).parse(were)[1]?.id ?? '');
  assert.deepEqual(await routes(), were);
  for (const each of [id, chat]) await remove('receiver', each);
});

test('checks name what depends on them, leave the chosen status pages, and return to them', async () => {
  const add = (name: string, port: number, more = {}): Promise<string> =>
    create('targets', { kind: 'tcp', address: `127.0.0.1:${port}`, name, ...more });
  const ids = [await add('db', 1), await add('cache', 2)];
  await add('shop', 3, { dependsOn: ['db'] });
  await create('rules', { ...RULE, name: 'Named', expr: 'up{cluster=~"cache|other"} == 7' });
  await create('rules', { ...RULE, name: 'Other', expr: 'up{cluster="db-2", team="db"} == 7' });
  const addPage = async (slug: string, ...clusters: string[]): Promise<string> => {
    const components = clusters.map((cluster) => ({ cluster, name: cluster }));
    const body = { slug, title: slug, isPublished: true, components };
    await eventually('the checks are known', async () => (await send('POST /api/status-pages', { body })).ok);
    return (await list('status-pages')).at(-1)?.id ?? '';
  };
  const takeOff = [await addPage('all', 'db', 'shop', 'cache'), await addPage('only', 'db')];
  await addPage('kept', 'db', 'shop');
  const shown = async (): Promise<unknown[]> =>
    (await list('status-pages')).map(({ isPublished, components }) => [
      isPublished,
      z
        .array(z.object({ cluster: z.string() }))
        .parse(components)
        .map(({ cluster }) => cluster)
        .join(),
    ]);
  const were = await shown();

  assert.deepEqual(await effects('target', ...ids), {
    'removal.target.dependents': ['shop'],
    'removal.target.rules': ['Named'],
  });
  assert.deepEqual(
    (await preview('target', ...ids)).statusPages.map(({ isUnpublished }) => isUnpublished),
    [false, true, false],
  );
  await change('POST /api/removals', { kind: 'target', ids, takeOff });
  assert.deepEqual(await shown(), [
    [true, 'shop'],
    [false, 'db'],
    [true, 'db,shop'],
  ]);
  await undo('target', ...ids);
  assert.deepEqual(await shown(), were);
});

test('every other kind that has an Undo comes back under its id', async () => {
  const receiver = await create('receivers', { name: 'ann', url: 'http://127.0.0.1:1/', isRouted: false });
  const page = (await list('status-pages'))[0]?.id;
  const notice = await create('status-notices', {
    page,
    title: 'x',
    updates: [{ state: 'resolved', text: 'x' }],
  });
  const watchdog = await read(Thing.extend({ pingUrl: z.string() }), 'POST /api/watchdogs', {
    body: { name: 'backup', periodMs: 60_000 },
  });
  const dashboard = await create('dashboards', { name: 'wall' });
  const snippet = await read(z.object({ path: z.string() }), 'POST /api/embeds', {
    body: { panel: 'dashboard', dashboard },
  });
  assert.equal((await effects('dashboard', dashboard))['removal.snippets']?.length, 1);
  await send('POST /api/objectives', { body: objectiveDraft });
  const rule = await create('rules', { ...RULE, name: 'Back', expr: 'up == 7' });

  const isListed = (collection: string) => async (id: string) =>
    (await list(collection)).some((each) => each.id === id);
  const answers = (address: string) => async () => (await send(`GET ${address}`)).ok;
  const kinds: [string, string, (id: string) => Promise<boolean>][] = [
    [
      'rotation',
      await create('rotations', { ...SHIFTS, name: 'r', receivers: [receiver] }),
      isListed('rotations'),
    ],
    ['view', await create('views', { name: 'v', href: '/nodes' }), isListed('views')],
    ['status-notice', notice, isListed('status-notices')],
    ['status-page', page ?? '', () => isListed('status-notices')(notice)],
    ['watchdog', watchdog.id, answers(new URL(watchdog.pingUrl).pathname)],
    ['dashboard', dashboard, answers(snippet.path.replace('?', '/data?'))],
    ['objective', objectiveDraft.name, answers(`/api/objectives/${objectiveDraft.name}`)],
    ['rule', rule, answers(`/api/rules/${rule}`)],
  ];
  for (const [kind, id, works] of kinds) {
    assert.equal((await preview(kind, id)).final, null);
    await remove(kind, id);
    assert.equal(await works(id), false, kind);
    await undo(kind, id);
    // What readers without an account get is cached for a moment.
    await eventually(`the ${kind} is back`, () => works(id));
  }
});

test('a repeated save makes one thing, and a field that would be dropped is named', async () => {
  const body = { name: 'once', url: 'http://127.0.0.1:1/', isRouted: false };
  const save = () => read(Thing, 'POST /api/receivers', { body, headers: { 'idempotency-key': '"a"' } });
  const saved = await save();
  assert.deepEqual(await save(), saved);
  assert.equal((await list('receivers')).filter(({ name }) => name === 'once').length, 1);

  await read(Thing, `PUT /api/receivers/${saved.id}`, { version: 1, body: saved });
  const target = { kind: 'tcp', address: '127.0.0.1:4', name: 'x' };
  const overrides = [{ receiver: saved.id, from: '2026-01-01T00:00:00Z', until: '2026-01-02T00:00:00Z' }];
  await assertRejected([
    [
      'POST /api/targets',
      400,
      'bad-request',
      /^timeout: there is no such field/,
      { body: { ...target, timeout: 5 } },
    ],
    ['POST /api/receivers', 400, 'bad-request', /^chat_id: /, { body: { ...body, chat_id: '7' } }],
    [
      'POST /api/rotations',
      400,
      'bad-request',
      /^overrides\.0\.until: .*receiver, from, to$/,
      { body: { overrides } },
    ],
  ]);
});

test('whatever is read can be sent back', async () => {
  await create('silences', { matchers: ['job="x"'], forMs: 60_000, createdBy: 'me', comment: '' });
  await create('routes', { receiver: (await list('receivers'))[0]?.id });
  const { groups } = await read(
    z.object({ groups: z.array(z.object({ rules: z.array(Thing) })) }),
    'GET /api/rules',
  );
  const lists = [
    'targets',
    'receivers',
    'routes',
    'rotations',
    'watchdogs',
    'silences',
    'status-pages',
    'status-notices',
  ];
  const things: (readonly [string, z.output<typeof Thing> | undefined])[] = [
    ['rules', groups.flatMap(({ rules }) => rules).find(({ source }) => source === 'ui')],
    ['dashboards', await read(Thing, `GET /api/dashboards/${(await list('dashboards'))[0]?.id}`)],
    ...(await Promise.all(lists.map(async (each) => [each, (await list(each)).at(-1)] as const))),
  ];
  for (const [collection, body] of things)
    await read(Thing, `PUT /api/${collection}/${body?.id}`, { version: '*', body });
  for (const address of [`/api/objectives/${objectiveDraft.name}`, '/api/rules/groups/own'])
    await read(z.unknown(), `PUT ${address}`, {
      version: '*',
      body: await read(z.unknown(), `GET ${address}`),
    });
});
