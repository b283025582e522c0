import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { Client } from 'undici';
import { z } from 'zod';

import { respondToApi } from '#lib/engine/api/listener.ts';
import { live, setEngine } from '#lib/engine/handle.ts';
import { eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { MARKER, pathFor, sendWith, startTwoClusters, succeed } from '#lib/engine/testdata/two-clusters.ts';

import { NoticeSchema, PageSchema, PublicStatusSchema } from './schema.ts';

const SECRET = 'root-secret-0123456789';
const clusters = await startTwoClusters();
const quorate = await startQuorate({
  config: `${clusters.config}
heartbeats: [{ name: exporter-10.77.0.11-9100, tcp: {}, static_configs: [{ targets: ["127.0.0.1:1"] }] }]
auth: { accounts: true, tokens: [{ name: root, token_file: root, scope: administer }] }`,
  files: { root: SECRET },
});
const server = await serve((request, response) => void respondToApi(request, response));
after(async () => {
  await server.stop();
  await quorate.stop();
  await clusters.stop();
});
const asRoot = { authorization: `Bearer ${SECRET}` };
const root = sendWith(send, asRoot);
const get = (path: string, headers = {}): Promise<Response> =>
  fetch(`http://${server.address}${path}`, { headers });
await clusters.breakBoth(root);

const HOSTILE = '</title><img src=x> & "so"\u0000';
const draft = {
  slug: 'acme',
  title: HOSTILE,
  description: HOSTILE,
  isPublished: true,
  components: [
    { cluster: 'billing', name: HOSTILE },
    { cluster: 'exporter-10.77.0.11-9100', name: 'Website' },
  ],
};
const page = await succeed(root, PageSchema, 'POST /api/status-pages', { body: draft });
const notice = {
  page: page.id,
  title: HOSTILE,
  clusters: ['billing'],
  incident: MARKER,
  updates: [{ state: 'identified', text: HOSTILE }],
};
const { id } = await succeed(root, NoticeSchema, 'POST /api/status-notices', { body: notice });
const PATHS = ['', '/feed', '/data'].flatMap((end) =>
  ['en', 'zh'].map((lang) => `/status/acme${end}?lang=${lang}`),
);
const shown = () => succeed(send, PublicStatusSchema, 'GET /status/acme/data');

const assertNothingPrivate = async (): Promise<void> => {
  for (const path of PATHS) {
    const response = await get(path);
    const text = JSON.stringify([...response.headers]) + (await response.text());
    assert.equal(response.status, 200);
    assert.doesNotMatch(
      text,
      new RegExp(`${MARKER}|billing|orders|exporter|10\\.77\\.|127\\.0\\.|localhost`),
      path,
    );
    if (path.includes('/data')) continue;
    assert.ok(text.includes('&lt;/title&gt;&lt;img src=x&gt; &amp; &quot;so&quot;<'), path);
    assert.ok(!text.includes('<img') && !text.includes('\u0000'), path);
  }
};

test('no response has an address, an internal name or a note, and what was written stays text', async () => {
  const incident = await pathFor(root, '/api/incidents/{incident}', 'billing');
  await succeed(root, z.unknown(), `POST ${incident}/notes`, { body: { note: MARKER } });
  await succeed(root, z.unknown(), `PUT ${incident}/owner`, { body: { owner: MARKER } });
  await eventually('the check has failed', async () => (await shown()).outages.length > 0);
  assert.deepEqual(
    (await shown()).components.map(({ state }) => state),
    ['degraded', 'outage'],
  );
  await assertNothingPrivate();
  assert.match(await (await get('/status/acme/feed')).text(), /Website is unavailable/);
  const body = { node: [`${MARKER}-3`], force: true, comment: MARKER };
  await succeed(root, z.unknown(), 'POST /api/maintenance', { body });
  await eventually(
    'the maintenance shows',
    async () => (await shown()).components[0]?.state === 'maintenance',
  );
  await assertNothingPrivate();
});

test('what can’t be read is unknown, without its error, and updates still appear at once', async (t) => {
  const engine = live();
  t.after(() => setEngine(engine));
  const fail = (): Promise<never> => Promise.reject(new Error('10.77.0.5:5432 refused'));
  setEngine({
    ...engine,
    detection: { ...engine.detection, changesSince: fail },
    history: { ...engine.history, timeline: fail },
  });
  await eventually('it is unknown', async () => (await shown()).state === 'incident');
  await succeed(root, NoticeSchema, `POST /api/status-notices/${id}/updates`, {
    body: { state: 'resolved', text: 'Fixed.' },
  });
  assert.equal((await shown()).state, 'unknown');
  await assertNothingPrivate();
});

test('invalid pages and notices are refused with the reason', async () => {
  const window = { startsAt: '2030-01-02T00:00:00Z', endsAt: '2030-01-01T00:00:00Z' };
  for (const [line, body, says] of [
    ['POST /api/status-pages', draft, /another page is at/],
    ['POST /api/status-pages', { ...draft, slug: 'A/b' }, /slug: use up to 63/],
    [
      'POST /api/status-pages',
      { ...draft, components: [{ cluster: 'x', name: 'x' }] },
      /no cluster or check/,
    ],
    [
      'POST /api/status-pages',
      { ...draft, components: [{ cluster: 'orders', name: ' ' }] },
      /name: can’t be empty/,
    ],
    ['POST /api/status-pages', { ...draft, components: [...draft.components, ...draft.components] }, /once/],
    ['POST /api/status-notices', { ...notice, page: 'x' }, /no status page/],
    ['POST /api/status-notices', { ...notice, clusters: ['orders'] }, /isn’t on this page/],
    ['POST /api/status-notices', { ...notice, window }, /must end after/],
    [`POST /api/status-notices/${id}/updates`, { state: 'completed', text: 'x' }, /an incident is one of/],
    [`PUT /api/status-pages/${page.id}`, draft, /at version 1, not 7/],
  ] as const)
    assert.match(await (await root(line, { body, version: 7 })).text(), says);
});

test('a withdrawn page is gone at once, even while its preview is cached', async () => {
  const path = `/api/status-pages/${page.id}`;
  await succeed(root, PageSchema, `PUT ${path}`, { body: { ...draft, isPublished: false }, version: 1 });
  assert.equal((await get(`${path}/preview`, asRoot)).status, 200);
  assert.equal((await get(`${path}/preview`)).status, 401);
  for (const each of PATHS) assert.equal((await get(each)).status, 404);
  await root(`DELETE ${path}`, { version: 2 });
  assert.deepEqual(await (await root('GET /api/status-notices')).json(), { notices: [] });
});

test('no path below /status/ leads to the API', async (t) => {
  const client = new Client(`http://${server.address}`);
  t.after(() => client.destroy());
  const { statusCode } = await client.request({
    method: 'HEAD',
    path: '/status/..\\api\\nodes',
    headers: asRoot,
  });
  assert.equal(statusCode, 400);
});
