import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { createAccessReader } from './access.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-access-'));
after(() => rmSync(folder, { recursive: true, force: true }));
writeFileSync(path.join(folder, 'secret'), ' hush\n');
writeFileSync(path.join(folder, 'pem'), 'PEM\n');

const load = (job: object) =>
  loadConfig(JSON.stringify({ scrape_configs: [{ job_name: 'a', ...job }] }), path.join(folder, 'p.yml'));
const accessOf = (job: object): Access => {
  const loaded = load(job);
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config.scrapes[0]?.access ?? assert.fail();
};
const basic = (text: string): string => `Basic ${Buffer.from(text).toString('base64')}`;

test('each way to give credentials sends its header', () => {
  for (const [job, header] of [
    [{}, null],
    [{ basic_auth: { username: 'ü', password: 'a:b' } }, basic('ü:a:b')],
    [{ basic_auth: { username_file: 'secret', password_file: 'secret' } }, basic('hush:hush')],
    [{ basic_auth: { username: 'q' } }, basic('q:')],
    [{ authorization: { credentials: 't' } }, 'Bearer t'],
    [{ authorization: { type: 'Token', credentials_file: 'secret' } }, 'Token hush'],
    [{ bearer_token: 't' }, 'Bearer t'],
    [{ bearer_token_file: path.join(folder, 'secret') }, 'Bearer hush'],
  ] as const)
    assert.equal(accessOf(job).authorization, header, JSON.stringify(job));
});

test('each key of tls_config has its effect, and a file is as good as its text', () => {
  const others = {
    server_name: 'db',
    insecure_skip_verify: true,
    min_version: 'TLS12',
    max_version: 'TLS13',
  };
  const expected = { serverName: 'db', insecure: true, minVersion: 'TLSv1.2', maxVersion: 'TLSv1.3' };
  const pem = { ca: 'PEM\n', cert: 'PEM\n', key: 'PEM\n' };
  for (const tls of [pem, { ca_file: 'pem', cert_file: 'pem', key_file: 'pem' }])
    assert.deepEqual(accessOf({ tls_config: { ...tls, ...others } }).tls, { ...pem, ...expected });
  assert.deepEqual(accessOf({ tls_config: {} }).tls, {
    ca: null,
    cert: null,
    key: null,
    serverName: null,
    insecure: false,
    minVersion: null,
    maxVersion: null,
  });
});

test('refuses credentials that contradict each other or are incomplete, without repeating them', () => {
  for (const [job, message] of [
    [{ basic_auth: { username: 'q' }, bearer_token: 'hush' }, /give basic_auth or bearer_token, not both/],
    [{ authorization: { credentials: 'hush' }, bearer_token: 'x' }, /give authorization or bearer_token/],
    [{ basic_auth: { password: 'hush', password_file: 'secret' } }, /give password or password_file/],
    [{ bearer_token_file: 'gone' }, /bearer_token_file cannot be read/],
    [{ tls_config: { cert: 'hush' } }, /needs both cert_file and key_file/],
    [{ tls_config: { key_file: 'pem' } }, /needs both cert_file and key_file/],
    [{ tls_config: { min_version: 'SSL3' } }, /min_version/],
    [{ basic_auth: { user: 'hush' } }, /unknown key user/],
  ] as const) {
    const loaded = load(job);
    assert.ok(!loaded.ok, JSON.stringify(job));
    const text = loaded.problems.map((problem) => problem.message).join('\n');
    assert.match(text, message);
    assert.doesNotMatch(text, /hush/);
  }
});

test('remembers every file that it read, even a missing one, so that it can take effect later', () => {
  const reports: string[] = [];
  const reader = createAccessReader(path.join(folder, 'p.yml'), (at, message) =>
    reports.push(`${at.join('.')}: ${message}`),
  );
  assert.equal(reader.read({}, []), OPEN_ACCESS);
  assert.equal(reader.token({ token_file: 'secret' }, ['a']), 'hush');
  assert.deepEqual(reports, []);
  writeFileSync(path.join(folder, 'two'), 'one\ntwo');
  reader.token({ token_file: 'two' }, ['a']);
  assert.equal(reader.file('gone', ['b']), null);
  assert.match(
    reports.join('\n'),
    /^a\.token_file: token_file must hold one token .*\nb: gone cannot be read/,
  );
  assert.deepEqual(
    reader.files,
    ['secret', 'two', 'gone'].map((name) => path.join(folder, name)),
  );
});
