import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { NewTokenSchema } from '#lib/accounts/api/schema.ts';
import { anonymous } from '#lib/accounts/principal.ts';
import { respondToApi } from '#lib/engine/api/listener.ts';
import { live, setEngine } from '#lib/engine/handle.ts';
import { eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { MARKER, sendWith, startTwoClusters, succeed } from '#lib/engine/testdata/two-clusters.ts';
import { ANONYMOUS_RATES, countAnonymous } from '#lib/http/anonymous-rates.ts';

import { withAnonymousLimits } from '../../../bin/anonymous-pages.ts';
import { EmbedSchema, NewSnippetSchema } from './schema.ts';

const SECRET = 'root-secret-0123456789';
const clusters = await startTwoClusters();
const quorate = await startQuorate({
  config: `${clusters.config}
auth: { accounts: true, tokens: [{ name: root, token_file: root, scope: administer }] }`,
  files: { root: SECRET },
});
let renders = 0;
const pages = withAnonymousLimits(
  async ({ headers }, response) =>
    void response.end(`${(renders += 1)} ${headers.authorization ?? 'nobody'}`),
);
const server = await serve(
  (request, response) => void (respondToApi(request, response) || pages(request, response)),
);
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

const snippet = async (body: object): Promise<{ id: string; data: string }> => {
  const { id, path } = await succeed(root, NewSnippetSchema, 'POST /api/embeds', { body });
  return { id, data: path.replace('?', '/data?') };
};

test('the timeline keeps a resolved alert, which a token for current alerts doesn’t open', async () => {
  const { data } = await snippet({ panel: 'timeline', cluster: 'orders' });
  const isSlow = async (state: string): Promise<boolean> => {
    const shown = await succeed(send, EmbedSchema, `GET ${data}`);
    return (
      shown.panel === 'timeline' && shown.alerts.some((each) => each.rule === 'Slow' && each.state === state)
    );
  };
  await eventually('it fires', () => isSlow('firing'));
  await root('POST /api/v2/alerts', {
    body: [{ labels: { alertname: 'Slow', cluster: 'orders' }, endsAt: new Date().toISOString() }],
  });
  await eventually('it is resolved', () => isSlow('resolved'));
  const current = await snippet({ panel: 'alerts', cluster: 'orders' });
  assert.equal((await get(current.data.replace('/alerts/', '/timeline/'))).status, 403);
});

test('nothing that is cached reaches a token that may not see it', async () => {
  const billing = await snippet({ panel: 'cluster', cluster: 'billing' });
  const orders = await snippet({ panel: 'cluster', cluster: 'orders' });
  for (const format of ['/data?', '/badge?']) {
    const read = (path: string, headers = {}): Promise<Response> =>
      get(path.replace('/data?', format), headers);
    const revoked = await snippet({ panel: 'cluster', cluster: 'billing' });
    assert.equal((await read(revoked.data)).status, 200);
    await root(`DELETE /api/embeds/${revoked.id}`);
    for (const path of [
      revoked.data,
      orders.data.replace('orders', 'billing'),
      billing.data.replace(/&token=.*/, ''),
    ]) {
      const { headers } = await read(billing.data);
      assert.equal((await read(path, { 'if-none-match': headers.get('etag') })).status, 403, path);
    }
    assert.doesNotMatch(await (await read(orders.data)).text(), /billing/);
  }
  assert.equal((await get(billing.data, { origin: 'https://other.example' })).status, 403);
  assert.equal((await get(billing.data, { 'sec-fetch-site': 'cross-site' })).status, 403);
});

test('the HTML of a snippet is rendered once, without its first reader’s rights, and kept from those who may not see it', async (t) => {
  const { id, data } = await snippet({ panel: 'overview' });
  const now = performance.now();
  t.mock.method(performance, 'now', () => now);
  const html = async (headers = {}): Promise<string> =>
    (await get(data.replace('/data', ''), headers)).text();
  assert.deepEqual([await html(asRoot), await html()], ['1 nobody', '1 nobody']);
  assert.equal(await html({ 'sec-fetch-site': 'cross-site' }), '2 nobody');
  await root(`DELETE /api/embeds/${id}`);
  assert.equal(await html(), '3 nobody');
});

test('no shared read reaches a role that may not see it', async () => {
  const body = { name: 'orders', scope: 'read', cluster: 'orders', days: null };
  const { token } = await succeed(root, NewTokenSchema, 'POST /api/tokens', { body });
  const readers = [root, sendWith(send, { authorization: `Bearer ${token}` }), send];
  for (const path of [
    'clusters',
    'clusters/billing',
    'nodes',
    'incidents',
    'embeds/preview?panel=overview',
  ]) {
    const sees = readers.map(async (reader) =>
      (await (await reader(`GET /api/${path}`)).text()).includes(MARKER),
    );
    assert.deepEqual(await Promise.all(sees), [true, false, false], path);
  }
});

test('a crowd shares one read, with its ETag and its age, and a brief answer is smaller', async (t) => {
  const { data } = await snippet({ panel: 'overview' });
  let now = performance.now();
  t.mock.method(performance, 'now', () => now);
  assert.equal((await get(`${data}&refresh=1s`)).status, 400, 'this error is not for others');
  const first = await get(data);
  now += 1200;
  const { status, headers } = await get(`${data}&theme=dark`, { 'if-none-match': first.headers.get('etag') });
  assert.deepEqual(
    [first.status, first.headers.get('age'), status, headers.get('age')],
    [200, '0', 304, '1'],
  );
  const brief = await (await get(`${data}&brief=1`)).text();
  assert.ok(3 * brief.length < (await first.text()).length);
  assert.match(await (await get(data, { 'accept-language': 'zh' })).text(), /\p{Script=Han}/u);
});

test('past their rates, anonymous readers get 429, while others are served', async (t) => {
  const { data } = await snippet({ panel: 'fleet' });
  let now = performance.now() + 60_000;
  t.mock.method(performance, 'now', () => now);
  const engine = live();
  t.after(() => setEngine(engine));
  const authenticate: typeof engine.accounts.authenticate = (sent) =>
    sent.authorization === null ? anonymous(true) : engine.accounts.authenticate(sent);
  setEngine({ ...engine, accounts: { ...engine.accounts, authenticate } });
  for (const [kind, paths] of [
    ['computed', [data, '/api/clusters', '/api/v1/query?query=1']],
    ['rendered', [data.replace('/data', ''), '/nodes']],
    ['cached', [data, '/status/acme']],
  ] as const) {
    now += 60_000;
    for (let i = 0; i < ANONYMOUS_RATES[kind].burst; i += 1) countAnonymous(kind);
    for (const path of paths) {
      const { status, headers } = await get(path);
      assert.deepEqual([status, headers.get('retry-after')], [429, '10'], path);
    }
    assert.equal((await get('/api/clusters', asRoot)).status, 200);
    assert.equal((await get('/nodes', asRoot)).status, 200);
    assert.equal((await get('/login')).status, 200);
    now += 100;
    assert.equal((await get(data)).status, 200);
  }
  const left = new AbortController();
  t.after(() => left.abort());
  const stream = async (reader = send): Promise<number> =>
    (await reader('GET /api/stream', { signal: left.signal })).status;
  for (let i = 0; i < 150; i += 1) assert.equal(await stream(), 200);
  assert.deepEqual([await stream(), await stream(root)], [429, 200]);
});
