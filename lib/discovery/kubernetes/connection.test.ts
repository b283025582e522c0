import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { KubeConfig } from '@kubernetes/client-node';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access, TlsAccess } from '#lib/model/targets/access.ts';

import { connectionOf } from './connection.ts';

const TLS: TlsAccess = {
  ca: null,
  cert: null,
  key: null,
  serverName: null,
  insecure: false,
  minVersion: null,
  maxVersion: null,
};
const base64 = (text: string): string => Buffer.from(text).toString('base64');

const connect = (access: Access) => {
  const config = connectionOf(new KubeConfig(), { api_server: 'https://k8s.example:6443/' }, access, '/');
  return { cluster: config.getCurrentCluster(), user: config.getCurrentUser() };
};

test('the API is reached at the configured address, with the credentials and certificates of the entry', () => {
  const open = connect(OPEN_ACCESS);
  assert.equal(open.cluster?.server, 'https://k8s.example:6443');
  assert.deepEqual(
    [open.cluster.skipTLSVerify, open.user?.token, open.user?.username],
    [false, undefined, undefined],
  );

  assert.equal(connect({ authorization: 'Bearer t0ken', tls: null }).user?.token, 't0ken');
  const basic = connect({ authorization: `Basic ${base64('ops:pass:word')}`, tls: null }).user;
  assert.deepEqual([basic?.username, basic?.password], ['ops', 'pass:word']);

  const tls = { ...TLS, ca: 'CA', cert: 'CERT', key: 'KEY', serverName: 'api.internal', insecure: true };
  const { cluster, user } = connect({ authorization: null, tls });
  assert.deepEqual([user?.certData, user?.keyData], [base64('CERT'), base64('KEY')]);
  assert.partialDeepStrictEqual(cluster, {
    caData: base64('CA'),
    tlsServerName: 'api.internal',
    skipTLSVerify: true,
  });
});

test('a kubeconfig file is found beside the configuration, and takes precedence', (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-kubeconfig-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const content = {
    clusters: [{ name: 'c', cluster: { server: 'https://other.example' } }],
    users: [{ name: 'u', user: { token: 'x' } }],
    contexts: [{ name: 'n', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'n',
  };
  writeFileSync(path.join(folder, 'kube.yml'), JSON.stringify(content));
  const settings = { kubeconfig_file: 'kube.yml', api_server: 'https://k8s.example' };
  const config = connectionOf(new KubeConfig(), settings, OPEN_ACCESS, folder);
  assert.equal(config.getCurrentCluster()?.server, 'https://other.example');
  assert.throws(
    () => connectionOf(new KubeConfig(), { kubeconfig_file: 'gone.yml' }, OPEN_ACCESS, folder),
    /ENOENT/,
  );
});

test('the error about a broken kubeconfig names its place, but none of its text', (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-kubeconfig-'));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, 'config'), 'users:\n  - user:\n      token: s3cret\n\tname: a\n');
  assert.throws(
    () => connectionOf(new KubeConfig(), { kubeconfig_file: 'config' }, OPEN_ACCESS, folder),
    ({ message }: Error) => /config can’t be read: .*\(4:1\)$/.test(message) && !message.includes('s3cret'),
  );
});
