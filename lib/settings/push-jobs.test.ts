import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from './load.ts';
import { pushWarnings } from './push-jobs.ts';

const warnings = (push: string, listen: string, more = '', isInsecure = false): string => {
  const loaded = loadConfig(`heartbeats: [{ name: batch, push: ${push} }]\n${more}`, null);
  assert.ok(loaded.ok);
  return pushWarnings(loaded.config, { listen, isInsecure }).join();
};

test('a push job without a token gets a warning only if other machines reach Quorate', () => {
  for (const listen of ['0.0.0.0:9320', '10.0.0.1:9320', '[::]:9320', 'quorate.internal:9320'])
    assert.match(warnings('{}', listen), /job batch .*only with an API token.*trusted_networks/);
  for (const listen of ['127.0.0.1:9320', 'localhost:9320', '[::1]:9320', '::1:9320'])
    assert.equal(warnings('{}', listen), '');
  const proxied = 'self: { external_url: "https://quorate.example" }';
  assert.match(warnings('{}', '127.0.0.1:9320', proxied), /only with an API token/);
  assert.match(warnings('{}', '127.0.0.1:9320', `${proxied}\nauth: { accounts: false }`), /from anybody/);
  assert.match(warnings('{}', '0.0.0.0:9320', '', true), /from anybody/);
  assert.match(warnings('{}', '0.0.0.0:9320', 'auth: { accounts: true }', true), /only with an API token/);
  for (const push of ['{ token: secret }', '{ trusted_networks: [10.0.0.0/8] }'])
    assert.equal(warnings(push, '0.0.0.0:9320'), '');
});

test('trusted networks beside a token are refused, since they would have no effect', () => {
  const text = 'heartbeats: [{ name: batch, push: { token: secret, trusted_networks: [10.0.0.0/8] } }]';
  assert.match(JSON.stringify(loadConfig(text, null)), /remove trusted_networks or the token/);
});
