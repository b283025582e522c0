import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { after, test } from 'node:test';

import { AuditSchema } from '#lib/accounts/api/schema.ts';
import { live } from '#lib/engine/handle.ts';
import { read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';

import { embedPageStatus, frameKey, framingOrigins } from './access.ts';
import { NewSnippetSchema, SiteSchema } from './schema.ts';

const WIKI = 'https://wiki.example';
const SELF = 'self: { canary: [] }\n';
const quorate = await startQuorate({ config: SELF });
after(() => quorate.stop());

const keyFor = (panel: string): string => `frame=${frameKey(live(), panel, new URLSearchParams())}`;
const PROXIED = { via: '1.1 proxy', 'x-forwarded-for': '192.0.2.1' };
const SENDERS: Readonly<Record<string, readonly [headers: Record<string, string>, query?: string]>> = {
  local: [{}],
  proxied: [PROXIED],
  named: [{ host: 'quorate.example' }],
  wiki: [{ origin: WIKI }],
  foreign: [{ origin: 'https://other.example' }, keyFor('overview')],
  sandbox: [{ origin: 'null' }],
  frame: [{ origin: 'null' }, keyFor('overview')],
  'frame of another panel': [{ origin: 'null' }, keyFor('alerts')],
  'frame of another range': [{ origin: 'null' }, `${keyFor('overview')}&range=1d`],
};
const OPENED = `embed: { allowed_origins: ["${WIKI}"], allow_unsigned: true }`;

test('a site from the dialog gets snippets until it is removed, and nothing without a token', async () => {
  const { path: page } = await read(NewSnippetSchema, 'POST /api/embeds', { body: { panel: 'overview' } });
  const statusOfSnippet = async () =>
    (await send(`GET ${page.replace('?', '/data?')}`, { headers: { origin: WIKI } })).status;
  const site = await read(SiteSchema, 'POST /api/embed-sites', {
    body: { origin: ' Wiki.example/a/page?b ' },
  });
  assert.equal(await statusOfSnippet(), 200);
  assert.deepEqual(framingOrigins(live(), new URLSearchParams(page.split('?')[1])), [WIKI]);
  for (const query of ['', 'token=', 'token=x&token='])
    assert.deepEqual(framingOrigins(live(), new URLSearchParams(query)), []);
  for (const [sender, [headers, query = '']] of Object.entries(SENDERS))
    assert.equal(
      (await send(`GET /embed/overview/data?${query}`, { headers })).ok,
      sender === 'local',
      sender,
    );
  await send(`DELETE /api/embed-sites/${site.id}`);
  assert.equal(await statusOfSnippet(), 403);
  const { changes } = await read(AuditSchema, 'GET /api/audit?limit=2');
  assert.deepEqual(
    changes.map(({ action, subject }) => `${action} ${subject}`),
    [`deleted ${WIKI}`, `created ${WIKI}`],
  );
});

test('only a single site can be allowed', async () => {
  for (const origin of [
    '',
    '*',
    'https://*.example',
    'a.example;sandbox',
    'a.example,b.example',
    'a.example/ b.example',
    'ftp://a.example',
  ])
    assert.equal((await send('POST /api/embed-sites', { body: { origin } })).status, 400, origin);
});

for (const [what, config, readers] of [
  ['by default', '', 'local'],
  ['with allowed origins', `embed: { allowed_origins: ["${WIKI}"] }`, 'local frame'],
  ['with allow_unsigned', OPENED, 'local wiki frame'],
  ['with accounts turned off', 'auth: { accounts: false }', 'local'],
  ['with both', `${OPENED}\nauth: { accounts: false }`, 'local proxied named wiki frame'],
  ['with accounts', `${OPENED}\nauth: { accounts: true }`, ''],
] as const)
  test(`who reads an embed without a token ${what}`, async () => {
    await writeFile(path.join(quorate.folder, 'quorate.yml'), SELF + config);
    await live().reload();
    const admitted: string[] = [];
    for (const [sender, [headers, query = '']] of Object.entries(SENDERS)) {
      const response = await send(`GET /embed/overview/data?${query}`, { headers });
      if (response.ok) admitted.push(sender);
      else
        assert.match(
          `${response.status} ${await response.text()}`,
          /^403 .*(?:embed\.allow_unsigned|behind a proxy)/,
        );
    }
    assert.equal(admitted.join(' '), readers);
    const page = embedPageStatus(live(), new URL('http://localhost/embed/overview'), new Headers(PROXIED));
    assert.equal(page, admitted.includes('proxied') ? 200 : 403);
    for (const address of ['overview/data?token=x', 'overview/image', 'cluster/badge'])
      assert.equal((await send(`GET /embed/${address}`)).status, 403, address);
    assert.equal(
      live()
        .config()
        .warnings.some((text) => text.includes('every embed needs a token')),
      readers === '',
    );
  });
