import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { accountSettings, accountsProblem, createAnnouncement, proxyWarning } from './settings.ts';

const configOf = (text: string) => {
  const loaded = loadConfig(text, null);
  assert.ok(loaded.ok);
  return loaded.config;
};

test('people need an account where other machines reach Quorate, unless it is insecure on purpose', () => {
  const isRequired = (listen: string, isInsecure: boolean, text = ''): boolean =>
    accountSettings(configOf(text), { listen, isInsecure }).isRequired;
  for (const listen of ['127.0.0.1:9320', 'localhost:9320', '[::1]:9320'])
    assert.equal(isRequired(listen, false), false, listen);
  for (const listen of ['0.0.0.0:9320', '[::]:9320', '10.0.0.1:9320', 'quorate.example:9320']) {
    assert.equal(isRequired(listen, false), true, listen);
    assert.equal(isRequired(listen, true), false, listen);
  }
  assert.equal(isRequired('127.0.0.1:9320', false, 'auth: { accounts: true }'), true);
  assert.equal(isRequired('0.0.0.0:9320', true, 'auth: { accounts: true }'), true);
});

test('it doesn’t start without accounts where others reach it, and says what to do', () => {
  const config = configOf('auth: { accounts: false }');
  const start = { listen: '0.0.0.0:9320', isInsecure: false };
  assert.match(
    accountsProblem(config, start) ?? '',
    /0\.0\.0\.0:9320.*Remove this key.*127\.0\.0\.1.*--insecure/,
  );
  assert.equal(accountsProblem(config, { ...start, isInsecure: true }), null);
  assert.equal(accountsProblem(config, { ...start, listen: '127.0.0.1:9320' }), null);
  // A configuration that is loaded later can't turn them off either.
  assert.equal(accountSettings(config, start).isRequired, true);
});

test('it warns if people come through a reverse proxy, and the configuration doesn’t say who asks for the login', () => {
  const warning = (text: string, listen = '127.0.0.1:9320'): string | null =>
    proxyWarning(configOf(text), { listen, isInsecure: false });
  const proxied = 'self: { external_url: "https://quorate.example" }';
  assert.match(warning(proxied) ?? '', /https:\/\/quorate\.example.*auth: \{ accounts: true \}/);
  assert.equal(warning(proxied, '0.0.0.0:9320'), null, 'people log in');
  for (const accounts of [true, false])
    assert.equal(warning(`${proxied}\nauth: { accounts: ${accounts} }`), null);
  for (const url of ['http://localhost', 'http://127.0.0.1:9320', 'http://[::1]:80/'])
    assert.equal(warning(`self: { external_url: "${url}" }`), null, url);
  assert.equal(warning(''), null);
});

test('the link is printed once, as soon as accounts are needed, with the address that people open', (t) => {
  const { mock } = t.mock.method(console, 'log', () => undefined);
  let isRequired = false;
  const announce = createAnnouncement(
    {
      isInUse: () => isRequired,
      users: { firstInvitation: () => 'secret' },
    },
    '0.0.0.0:9320',
  );
  announce(null);
  assert.equal(mock.callCount(), 0);
  isRequired = true;
  announce('https://quorate.example/');
  announce(null);
  assert.deepEqual(
    mock.calls.map(({ arguments: [text] }) => /\S+#\S+/.exec(String(text))?.[0]),
    ['https://quorate.example/login#secret'],
  );
});
