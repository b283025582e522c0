import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { EMBED_PANELS, EmbedSchema, NewSnippetSchema } from '#lib/embeds/api/schema.ts';
import { routes } from '#lib/engine/api/routes.ts';
import { checkPanelTokens } from '#lib/engine/testdata/panel-tokens.ts';
import { send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import {
  alertNamed,
  changeOf,
  isTaken,
  logInNew,
  MARKER,
  pathFor,
  ruleDraft,
  sendWith,
  silenceDraft,
  startTwoClusters,
  succeed,
} from '#lib/engine/testdata/two-clusters.ts';
import { accessOf } from '#lib/http/route.ts';

import { AuditSchema, NewTokenSchema, UsersSchema } from './schema.ts';

const clusters = await startTwoClusters();
const quorate = await startQuorate({
  config: `
${clusters.config}
auth:
  accounts: true
  tokens:
    - { name: root, token_file: root, scope: administer }
    - { name: deploy, token_file: deploy, scope: read, editor_of: [billing] }
`,
  files: { root: 'root-secret-0123456789', deploy: 'deploy-secret-0123456789' },
});
after(async () => {
  await quorate.stop();
  await clusters.stop();
});
const root = sendWith(send, { authorization: 'Bearer root-secret-0123456789' });
await clusters.breakBoth(root);
const omar = sendWith(send, await logInNew(root, { name: 'omar', role: 'viewer', editorOf: ['orders'] }));

const statusOf = async (line: string, body?: object): Promise<number> =>
  (await omar(line, { version: '*', body })).status;

test('the editor of a cluster can make each change in it, and none in another', async () => {
  const deploy = sendWith(send, { authorization: 'Bearer deploy-secret-0123456789' });
  const open = routes.filter(({ isForClusterEditors }) => isForClusterEditors);
  assert.ok(open.length >= 15);
  for (const route of open) {
    const [own, other] = [await changeOf(root, route, 'orders'), await changeOf(root, route, 'billing')];
    assert.deepEqual(
      [
        (await omar(...other)).status,
        (await deploy(...own)).status,
        isTaken(route, await omar(...own)),
        isTaken(route, await deploy(...other)),
      ],
      [403, 403, true, true],
      own[0],
    );
  }
});

test('routes that don’t say how their cluster is found are closed to the editor of a cluster', async () => {
  const closed = routes.filter(
    (route) =>
      ['write', 'loopback', 'ingest', 'administer'].includes(accessOf(route)) &&
      route.isForClusterEditors !== true,
  );
  for (const { method, path } of closed) {
    const line = `${method.toUpperCase()} ${path.replaceAll(/\{\w+\}/g, 'orders')}?cluster=orders`;
    assert.equal(await statusOf(line, method === 'get' ? undefined : { cluster: 'orders' }), 403, line);
  }
});

test('a silence must be confined to the cluster, before and after an edit', async () => {
  for (const [status, ...matchers] of [
    [201, 'cluster=~"orders"', 'alertname="x"'],
    [201, 'cluster=""', 'node="orders-1"', 'alertname="x"'],
    [403, 'node="orders-1"'],
    [403, 'cluster=""', 'node=~"orders-1|billing-1"'],
    [403, 'cluster=~"orders|billing"'],
    [403, 'cluster=~"orders|"', 'alertname="x"'],
    [403, 'cluster=~"orders.*"'],
    [403, 'cluster!="billing"'],
    [403, String.raw`x="\",cluster=\"orders"`],
  ] as const)
    assert.equal(await statusOf('POST /api/silences', silenceDraft(...matchers)), status, matchers.join());
  const own = await pathFor(root, '{silence}', 'orders');
  const other = await pathFor(root, '{silence}', 'billing');
  for (const [id, cluster] of [
    [own, 'billing'],
    [other, 'orders'],
  ] as const) {
    assert.equal(await statusOf(`PUT /api/silences/${id}`, silenceDraft(`cluster="${cluster}"`)), 403);
    const matchers = [{ name: 'cluster', value: cluster, isRegex: false }];
    assert.equal(
      await statusOf('POST /api/v2/silences', {
        ...silenceDraft(),
        id,
        matchers,
        startsAt: new Date().toISOString(),
      }),
      403,
    );
  }
  const refused = await omar('POST /api/silences', { body: silenceDraft('alertname="Slow"') });
  assert.match(
    await refused.text(),
    /may only change what belongs to orders.*need the matcher cluster=\\"orders/,
  );
});

test('alerts belong to the cluster that they name, or to that of their node', async () => {
  const acknowledge = async (...names: string[]) =>
    statusOf('POST /api/alerts/acknowledge', {
      alerts: await Promise.all(names.map((name) => alertNamed(root, name))),
      by: 'omar',
    });
  assert.deepEqual(
    [await acknowledge('Slow', 'Full'), await acknowledge('Slow', MARKER), await acknowledge('Homeless')],
    [204, 403, 403],
  );
});

test('rules and snippets can’t reach beyond the cluster, or be taken from another', async () => {
  const own = await pathFor(root, '/api/rules/{rule}', 'orders');
  const moved = await pathFor(root, '/api/rules/{rule}', 'billing');
  assert.equal(await statusOf(`PUT ${moved}`, ruleDraft({ cluster: 'orders' })), 403);
  assert.ok((await root(`PUT ${moved}`, { version: '*', body: ruleDraft({ cluster: 'orders' }) })).ok);
  for (const [line, body] of [
    ['POST /api/rules', ruleDraft({})],
    ['POST /api/rules', ruleDraft({ cluster: '{{ $labels.cluster }}' })],
    ['POST /api/rules', { ...ruleDraft({ cluster: 'orders' }), kind: 'record' }],
    [`PUT ${own}`, ruleDraft({ cluster: 'billing' })],
    [`POST ${moved}/restore`, { version: 1 }],
    ['POST /api/embeds', { panel: 'overview', cluster: 'orders' }],
    ['POST /api/embeds', { panel: 'status' }],
    ['POST /api/embeds', { panel: 'chart', cluster: 'orders', query: 'up{cluster="orders"} or up' }],
    ['POST /api/embeds', { panel: 'chart', query: 'info(up{cluster="orders"})' }],
  ] as const)
    assert.equal(await statusOf(line, body), 403, JSON.stringify(body));
  assert.equal(
    await statusOf('POST /api/embeds', { panel: 'suspicion', cluster: 'orders', node: 'billing-1' }),
    404,
  );
  assert.equal(
    await statusOf('POST /api/embeds', { panel: 'chart', query: 'sum(up{cluster="orders"})' }),
    201,
  );
});

test('the clusters of an account change at once, and the audit log has them before and after', async () => {
  const { users } = await succeed(root, UsersSchema, 'GET /api/users');
  const change = (body: object) => root(`PUT /api/users/${users[0]?.id}`, { body });
  assert.equal((await change({ role: 'editor', editorOf: ['orders'] })).status, 400);
  // The only administrator is a token.
  await logInNew(root, { name: 'anna', role: 'administrator' });
  assert.equal((await change({ role: 'viewer', editorOf: ['billing'] })).status, 200);
  const [last] = (await succeed(root, AuditSchema, 'GET /api/audit')).changes;
  assert.match(
    `${last?.before} → ${last?.after}`,
    /editorOf:\n {2}- orders\n → .*editorOf:\n {2}- billing\n/s,
  );
  assert.equal(await statusOf('POST /api/silences', silenceDraft('cluster="orders"')), 403);

  const draft = { name: 'ci', scope: 'read', editorOf: ['orders'], days: 1 };
  assert.equal((await root('POST /api/tokens', { body: { ...draft, scope: 'ingest' } })).status, 400);
  const { token } = await succeed(root, NewTokenSchema, 'POST /api/tokens', { body: draft });
  const ci = sendWith(send, { authorization: `Bearer ${token}` });
  assert.equal(
    (await ci('POST /api/silences', { body: silenceDraft('cluster="orders"', 'a="b"') })).status,
    201,
  );
});

test('the audit log has a silence before and after an edit by Alertmanager’s API', async () => {
  const [line, { body }] = await changeOf(root, { method: 'post', path: '/api/v2/silences' }, 'orders');
  const { silenceID } = await succeed(root, z.object({ silenceID: z.string() }), line, { body });
  await root(line, { body: { ...Object(body), id: silenceID, comment: 'longer' } });
  const [last] = (await succeed(root, AuditSchema, 'GET /api/audit')).changes;
  assert.deepEqual(
    [last?.action, last?.before?.includes('comment: ""'), last?.after?.includes('comment: longer')],
    ['changed', true, true],
  );
});

const embed = (body: object) => succeed(root, NewSnippetSchema, 'POST /api/embeds', { body });

test('the status page has availability and incidents, but no nodes, causes or alerts', async () => {
  const { path } = await embed({ panel: 'status' });
  const text = await (await send(`GET ${path.replace('?', '/data?')}`)).text();
  assert.doesNotMatch(text, new RegExp(`${MARKER}|orders-|billing-|Slow|127\\.0|omar`));
  const page = EmbedSchema.parse(JSON.parse(text));
  assert.deepEqual(page, JSON.parse(text), 'it has only the documented fields');
  assert.ok(page.panel === 'status');
  assert.deepEqual(page.clusters.map(({ name, uptime }) => [name, uptime]).sort(), [
    ['billing', 1],
    ['orders', 1],
  ]);
  assert.deepEqual([...new Set(page.incidents.flatMap((incident) => incident.clusters))].sort(), [
    'billing',
    'orders',
  ]);
});

test('each panel but a dashboard is a PNG of the requested width, until its snippet is revoked', async () => {
  for (const panel of EMBED_PANELS.filter((each) => each !== 'dashboard')) {
    // What XML can't contain must not break an image.
    const { id, path } = await embed({
      panel,
      cluster: 'orders',
      query: 'label_replace(vector(1), "a", "<&\\x01\uffff", "", "")',
    });
    const line = `GET ${path.replace('?', '/image?')}&width=300`;
    const png = Buffer.from(await (await send(line)).arrayBuffer());
    assert.deepEqual([png.toString('latin1', 1, 4), png.readUInt32BE(16)], ['PNG', 600], panel);
    assert.equal((await send(`${line}0`)).status, 400);
    await root(`DELETE /api/embeds/${id}`);
    assert.equal((await send(line)).status, 403);
  }
});

test('too many images at once are rejected, unless they are the same', async () => {
  const line = `GET ${(await embed({ panel: 'incidents' })).path.replace('?', '/image?')}`;
  const statuses = async (widthOf: (i: number) => number) =>
    (await Promise.all(Array.from({ length: 20 }, (_, i) => send(`${line}&width=${widthOf(i)}`)))).map(
      ({ status }) => status,
    );
  assert.deepEqual(await statuses(() => 400), Array(20).fill(200));
  assert.deepEqual(await statuses((i) => 280 + i), [...Array(4).fill(200), ...Array(16).fill(503)]);
});

test('the token of one panel never reads the data of another, on any route', async () => {
  const tally = await checkPanelTokens(
    { editor: root, nobody: send, cookie: 'quorate_9320' },
    { each: 8, embed: 200 },
  );
  assert.equal(tally.routes.size, routes.length);
  assert.ok(tally.served > 5, 'some requests are valid');
});
