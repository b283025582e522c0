import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import {
  answer,
  assertRejected,
  eventually,
  read,
  send,
  startQuorate,
} from '#lib/engine/testdata/quorate.ts';
import type { Rejection } from '#lib/engine/testdata/quorate.ts';
import { startRaft } from '#lib/engine/testdata/servers.ts';
import { ClusterSchema } from '#lib/status/schema.ts';

import { EMBED_PANELS, EmbedSchema, NewSnippetSchema, SnippetsSchema } from './schema.ts';
import type { EmbedDto } from './schema.ts';

const SITE = 'https://wiki.example';
const kv = await startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], '7');
const quorate = await startQuorate({
  config: `
clusters: [${kv.config}]
heartbeats: [{ name: edge, push: {} }]
embed: { allowed_origins: ["${SITE}"] }
`,
});
after(async () => {
  await quorate.stop();
  await kv.stop();
});
await eventually('kv is healthy', async () => {
  const { verdict, summary } = await read(ClusterSchema, 'GET /api/clusters/kv');
  return verdict.level === 'healthy' && summary.mostSuspect !== null;
});

/** What each panel needs. */
const OPTIONS: Readonly<Record<string, object>> = {
  cluster: { cluster: 'kv' },
  topology: { cluster: 'kv' },
  leader: { cluster: 'kv', range: '5m' },
  suspicion: { node: 'kv-2', range: '5m' },
  chart: { query: 'quorate_node_state{state="up"}', range: '5m' },
};
const create = async (
  panel: string,
  options: object = {},
): Promise<{ id: string; path: string; data: string }> => {
  const { id, path } = await read(NewSnippetSchema, 'POST /api/embeds', { body: { panel, ...options } });
  return { id, path, data: path.replace('?', '/data?') };
};
const readPanel = (data: string): Promise<EmbedDto> => read(EmbedSchema, `GET ${data}`);

test('every panel can be embedded, and its snippet reads exactly what was chosen', async () => {
  const { id: dashboard } = await read(z.object({ id: z.string() }), 'POST /api/dashboards', {
    body: { name: 'x' },
  });
  for (const panel of EMBED_PANELS) {
    const { data } = await create(panel, panel === 'dashboard' ? { dashboard } : OPTIONS[panel]);
    const shown = await readPanel(data);
    assert.deepEqual([shown.panel, shown.past], [panel, false]);
    const preview = await read(
      EmbedSchema,
      `GET ${data.replace(`/embed/${panel}/data?`, `/api/embeds/preview?panel=${panel}&`)}`,
    );
    assert.equal(preview.panel, panel);
  }
  const chart = await eventually('a chart that shows every member as up', async () => {
    const shown = await readPanel((await create('chart', OPTIONS.chart)).data);
    const isUp = shown.panel === 'chart' && shown.series.every(({ values }) => values.at(-1) === 1);
    return isUp && shown.total === 3 && shown;
  });
  assert.deepEqual([chart.stepMs, chart.instants.length], [1000, 301]);
  assert.equal(chart.series[0]?.values.length, 301);
});

test('a new installation’s panels have a short range, and the leader that was found there is no change', async () => {
  const shown = await readPanel((await create('leader', { cluster: 'kv' })).data);
  assert.ok(shown.panel === 'leader' && shown.cluster.leader?.state === 'one');
  assert.equal(shown.leaderChanges, 0);
  assert.ok(shown.rangeMs < 3_600_000);
  assert.equal(
    (await readPanel((await create('leader', { cluster: 'kv', range: '6h' })).data)).rangeMs,
    21_600_000,
  );
});

test('a snippet of a cluster is also an image, which pages elsewhere may show', async () => {
  const { path } = await create('cluster', { cluster: 'kv' });
  const image = { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'no-cors', 'sec-fetch-dest': 'image' };
  const shown = await send(`GET ${path.replace('?', '/badge?')}&lang=en`, { headers: image });
  assert.equal(shown.headers.get('content-type'), 'image/svg+xml; charset=utf-8');
  assert.match(await shown.text(), /<title>kv: healthy<\/title>/);
  const { path: other } = await create('uptime', { cluster: 'kv' });
  await assertRejected(
    [other.replace('uptime?', 'cluster/badge?'), `${path.replace('?', '/badge?')}1`].map(
      (changed): Rejection => [`GET ${changed}`, 403, 'invalid-token', 'revoked or changed'],
    ),
  );
});

test('a token is valid for its own content only, but for every look', async () => {
  const { data } = await create('cluster', { cluster: 'kv', range: '1h' });
  for (const look of ['&theme=dark', '&lang=zh', '&refresh=1m'])
    assert.equal((await send(`GET ${data}${look}`)).status, 200, look);
  const other = 'This snippet has expired, or was revoked or changed. Make a new one under Embed.';
  await assertRejected(
    [
      data.replace('cluster=kv', 'cluster=edge'),
      data.replace('range=1h', 'range=31d'),
      data.replace('/cluster/', '/leader/'),
      `${data}&node=kv-1`,
      '/embed/cluster/data?cluster=kv&token=x',
    ].map((path): Rejection => [`GET ${path}`, 403, 'invalid-token', other]),
  );
  await assertRejected([[`GET ${data}&node=kv-1&lang=zh`, 403, 'invalid-token', '此嵌入代码已被撤销或修改']]);
});

test('only allowed sites and sandboxed frames on them can read a panel, and nothing else', async () => {
  const { data } = await create('overview');
  const from = (origin: string, line: string) => send(line, { headers: { origin } });
  for (const origin of [SITE, 'null']) {
    const response = await from(origin, `GET ${data}`);
    assert.deepEqual([response.status, response.headers.get('access-control-allow-origin')], [200, '*']);
    assert.equal(response.headers.get('access-control-allow-credentials'), null);
  }
  await assertRejected([
    [
      `GET ${data}`,
      403,
      'foreign-origin',
      'This site isn’t allowed',
      { headers: { origin: 'https://other.example' } },
    ],
  ]);
  const preflight = await from(SITE, `OPTIONS ${data}`);
  assert.deepEqual([preflight.status, preflight.headers.get('access-control-allow-methods')], [204, 'GET']);
  assert.equal((await from(SITE, 'GET /api/clusters')).headers.get('access-control-allow-origin'), null);
});

test('snippets are listed newest first with their last use, until they are revoked', async () => {
  const first = await create('alerts');
  const second = await create('leader', { cluster: 'kv' });
  await readPanel(first.data);
  const { embeds } = await read(SnippetsSchema, 'GET /api/embeds');
  assert.deepEqual(
    embeds.slice(0, 2).map(({ id, panel }) => [id, panel]),
    [
      [second.id, 'leader'],
      [first.id, 'alerts'],
    ],
  );
  assert.deepEqual([embeds[0]?.lastUsedAt === null, embeds[1]?.lastUsedAt === null], [true, false]);
  assert.equal((await answer(`DELETE /api/embeds/${first.id}`)).status, 204);
  await assertRejected([
    [`GET ${first.data}`, 403, 'invalid-token', 'revoked'],
    [`DELETE /api/embeds/${first.id}`, 404, 'not-found', `no snippet has the id "${first.id}"`],
  ]);
  await readPanel(second.data);
});

test('a panel for a past time stays at that time', async () => {
  const at = new Date().toISOString();
  const shown = await readPanel((await create('cluster', { cluster: 'kv', at })).data);
  assert.deepEqual([shown.at, shown.past], [at, true]);
});

test('a snippet can’t be created for something that its panel can’t show, and the error says what to change', () =>
  assertRejected(
    (
      [
        [{ panel: 'cluster', cluster: 'nobody' }, 404, 'There is no cluster named “nobody”.'],
        [{ panel: 'cluster' }, 400, 'Choose a cluster: add cluster=… to the URL.'],
        [{ panel: 'suspicion', node: 'nobody' }, 404, 'There is no node named “nobody”.'],
        [{ panel: 'chart' }, 400, 'Choose what to plot: add query=… with a PromQL expression to the URL.'],
        [
          { panel: 'chart', query: 'sum(' },
          400,
          'Invalid expression. 1:5: parse error: unclosed left parenthesis',
        ],
        [{ panel: 'overview', range: 'soon' }, 400, 'range=“soon” isn’t valid. Use 1m … 31d.'],
        [{ panel: 'overview', at: '-271821-04-20T00:00:00Z' }, 400, 'Use 2026-01-31T12:00:00Z.'],
        [{ panel: 'weather' }, 400, /^panel: /],
        [{ panel: 'cluster', clutser: 'kv' }, 400, 'clutser'],
      ] as const
    ).map(([body, status, says]): Rejection => [
      'POST /api/embeds',
      status,
      status === 404 ? 'not-found' : 'bad-request',
      says,
      { body },
    ]),
  ));
