import assert from 'node:assert/strict';
import { test } from 'node:test';

import { oidcRoutes } from '#lib/accounts/api/oidc-routes.ts';
import { routes } from '#lib/engine/api/routes.ts';
import { graphLinkRoutes } from '#lib/query/api/graph-links.ts';

import { guard } from './guard.ts';

const HOST = '127.0.0.1:9320';
const WIKI = 'https://wiki.example';
type Headers = Readonly<Record<string, string>>;

const codeOf = (
  path: string,
  headers: Headers = {},
  { method = 'GET', externalUrl = null as string | null } = {},
): string | null =>
  guard(new Request(`http://${HOST}${path}`, { method, headers: { host: HOST, ...headers } }), externalUrl)
    ?.body.code ?? null;

const passes = (path: string, headers?: Headers, options?: Parameters<typeof codeOf>[2]): void =>
  assert.equal(codeOf(path, headers, options), null, `${path} ${JSON.stringify(headers)}`);
const refuses = (path: string, headers?: Headers, options?: Parameters<typeof codeOf>[2]): void =>
  assert.equal(codeOf(path, headers, options), 'foreign-origin', `${path} ${JSON.stringify(headers)}`);

const followed = {
  'sec-fetch-site': 'cross-site',
  'sec-fetch-mode': 'navigate',
  'sec-fetch-dest': 'document',
};
const framed = { ...followed, 'sec-fetch-dest': 'iframe' };
const image = { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'no-cors', 'sec-fetch-dest': 'image' };

test('rejects cross-origin requests to every API route', () => {
  const ways: Headers[] = [
    image,
    framed,
    followed,
    { ...image, 'sec-fetch-site': 'same-site' },
    { origin: WIKI },
    { origin: 'null' },
    { referer: `${WIKI}/page` },
    { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'cors', origin: WIKI },
  ];
  const published = routes.filter(({ path }) => path.startsWith('/status/'));
  const links: readonly string[] = [...graphLinkRoutes, ...oidcRoutes, ...published].map(({ path }) => path);
  const guarded = routes.filter(({ access, path }) => access !== 'embed' && !links.includes(path));
  assert.ok(guarded.length > 40);
  for (const { method, path } of guarded) {
    passes(path, {}, { method });
    for (const headers of ways) refuses(path, headers, { method });
  }
  for (const path of links) {
    passes(path, followed); // they lead to a page
    // The headers of a status page say who may frame it.
    (path === '/status/{slug}' ? passes : refuses)(path, framed);
  }
});

test('treats encoded paths and doubled slashes as the same path', () => {
  for (const path of [
    '/%61pi/v1/query',
    '//api/v1/query',
    '/ap%69/clusters',
    '/%2D/healthy',
    '/api%2Fstatus',
  ])
    refuses(path, followed);
  refuses('/embed/chart%2Fdata', framed);
});

test('accepts our own pages, typed URLs and non-browser clients', () => {
  for (const path of ['/', '/api/v1/query?query=up', '/metrics'])
    for (const headers of [
      {},
      { 'sec-fetch-site': 'same-origin', 'sec-fetch-mode': 'cors' },
      { 'sec-fetch-site': 'none', 'sec-fetch-mode': 'navigate', 'sec-fetch-dest': 'document' },
      { origin: `http://${HOST}` },
      { referer: `http://${HOST}/rules` },
      { 'sec-fetch-mode': 'cors', 'user-agent': 'node' }, // Node's fetch
    ])
      passes(path, headers);
});

test('allows following a link to a page, but not framing it, prefetching it or posting a form to it', () => {
  for (const path of ['/', '/nodes/kv-1', '/embed/cluster']) {
    passes(path, followed);
    passes(path, { referer: WIKI });
    refuses(path, image);
    refuses(path, { ...followed, 'sec-purpose': 'prefetch;prerender' });
    refuses(path, followed, { method: 'POST' });
  }
  refuses('/nodes', framed);
});

test('allows framing an embed, and reading its data with an Origin header', () => {
  passes('/embed/cluster', framed);
  refuses('/embed/cluster/data', framed);
  refuses('/embed/cluster/data', image);
  const headers = { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'cors', origin: 'null' };
  passes('/embed/cluster/data', headers);
  passes('/embed/cluster/data', headers, { method: 'OPTIONS' });
  refuses('/embed/cluster/data', headers, { method: 'POST' });
});

test('accepts external_url as our own address behind a reverse proxy, even if the proxy rewrites Host', () => {
  const externalUrl = 'https://quorate.example';
  const page = { origin: externalUrl, 'sec-fetch-site': 'same-origin' };
  for (const host of ['quorate.example', 'quorate.example:443', HOST])
    passes('/api/targets', { ...page, host }, { method: 'POST', externalUrl });
  passes('/api/status', { host: HOST, referer: `${externalUrl}/nodes` }, { externalUrl });
  refuses('/api/targets', { host: 'quorate.example', origin: WIKI }, { method: 'POST', externalUrl });
});

test('rejects a foreign host name, regardless of X-Forwarded-Host', () => {
  for (const forwarded of [HOST, 'quorate.example'])
    assert.equal(
      codeOf(
        '/api/status',
        { host: 'evil.example', 'x-forwarded-host': forwarded },
        { externalUrl: 'https://quorate.example' },
      ),
      'foreign-host',
    );
  refuses('/api/status', { origin: 'http://evil.example', 'x-forwarded-host': 'evil.example' });
});
