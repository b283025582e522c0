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
  showsLostRedundancy: true,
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

test('a lost member is published only if that was chosen, and a program that doesn’t know the newer fields keeps them', async () => {
  const { showsLostRedundancy: _chosen, ...former } = { ...draft, slug: 'new' };
  const created = await succeed(root, PageSchema, 'POST /api/status-pages', { body: former });
  const state = async () =>
    (await succeed(send, PublicStatusSchema, 'GET /status/new/data')).components[0]?.state;
  assert.equal((await shown()).components[0]?.state, 'degraded');
  assert.equal(await state(), 'operational');
  const path = `/api/status-pages/${created.id}`;
  const newer = {
    showsLostRedundancy: true,
    logo: `data:image/svg+xml;base64,${btoa('<svg xmlns="http://www.w3.org/2000/svg"/>')}`,
    links: [{ text: HOSTILE, url: 'https://example.com/?a="b"' }],
  };
  await succeed(root, PageSchema, `PUT ${path}`, { body: { ...former, ...newer }, version: 1 });
  assert.partialDeepStrictEqual(
    await succeed(root, PageSchema, `PUT ${path}`, { body: former, version: 2 }),
    newer,
  );
  assert.equal(await state(), 'degraded');
  assert.match(
    await (await get('/status/new')).text(),
    /href="https:\/\/example.com\/\?a=&quot;b&quot;"[^>]*>&lt;\/title/,
  );
  await root(`DELETE ${path}`, { version: 3 });
});

test('a page that was stored before that choice existed publishes a lost member', () => {
  const { showsLostRedundancy: _chosen, logo: _logo, links: _links, ...stored } = page;
  assert.equal(PageSchema.parse(stored).showsLostRedundancy, true);
});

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

test('allowed sites may frame a published page, and nothing else of it', async () => {
  const framing = async (path: string) => {
    const { headers } = await get(path);
    return [
      headers.get('x-frame-options'),
      /frame-ancestors (.*)/.exec(headers.get('content-security-policy') ?? '')?.[1],
    ];
  };
  const DENIED = ['DENY', "'none'"];
  assert.deepEqual(await framing('/status/acme'), DENIED);
  await succeed(root, z.unknown(), 'POST /api/embed-sites', { body: { origin: 'shop.example.com' } });
  assert.deepEqual(await framing('/status/acme?lang=zh'), [null, 'https://shop.example.com']);
  for (const path of ['/status/other', '/status/acme/data', `/api/status-pages/${page.id}/preview`])
    assert.deepEqual(await framing(path), DENIED, path);
});

test('each entry of the feed has a UUID of its own, which outlasts a new name', async () => {
  const other = await succeed(root, PageSchema, 'POST /api/status-pages', {
    body: { ...draft, slug: 'feed' },
  });
  const updates = ['investigating', 'identified'].map((state) => ({ state, text: state }));
  await succeed(root, NoticeSchema, 'POST /api/status-notices', {
    body: { ...notice, page: other.id, updates },
  });
  const idsOf = async () =>
    [...(await (await get('/status/feed/feed')).text()).matchAll(/<entry><id>(.*?)</g)].map(
      ([, each]) => each,
    );
  const ids = await idsOf();
  assert.equal(new Set(ids).size, 3);
  for (const each of ids)
    assert.match(each ?? '', /^urn:uuid:[\da-f]{8}-[\da-f]{4}-5[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  const components = draft.components.toReversed().map((each, i) => ({ ...each, name: `System ${i}` }));
  await succeed(root, PageSchema, `PUT /api/status-pages/${other.id}`, {
    body: { ...other, components },
    version: 1,
  });
  assert.deepEqual(await idsOf(), ids);
  await root(`DELETE /api/status-pages/${other.id}`, { version: 2 });
});

test('components with the same title can be told apart', async () => {
  const ids = ['billing', 'orders'];
  const components = ids.map((cluster) => ({ cluster, name: cluster }));
  const twins = await succeed(root, PageSchema, 'POST /api/status-pages', {
    body: { ...draft, slug: 'twins', components },
  });
  for (const each of ids)
    await root('PUT /api/titles', { body: { kind: 'cluster', id: each, title: 'Database' } });
  const status = await succeed(send, PublicStatusSchema, 'GET /status/twins/data');
  assert.deepEqual(
    status.components.map(({ name }) => name),
    ['Database', 'Database (2)'],
  );
  await root(`DELETE /api/status-pages/${twins.id}`, { version: 1 });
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
    [
      'POST /api/status-pages',
      { ...draft, links: [{ text: 'x', url: 'javascript:alert(1)' }] },
      /links.0.url: begin it with/,
    ],
    ['POST /api/status-pages', { ...draft, logo: 'https://example.com/logo.png' }, /logo: send a PNG/],
    [
      'POST /api/status-pages',
      { ...draft, logo: `data:image/png;base64,${btoa('<html>')}` },
      /logo: send a PNG/,
    ],
    [
      'POST /api/status-pages',
      { ...draft, logo: `data:image/gif;base64,${btoa('GIF8'.repeat(8000))}` },
      /at most 29 kB/,
    ],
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
