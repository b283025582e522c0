import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';

import { pushAccess } from './push-access.ts';

const hash = (token: string): string => createHash('sha256').update(token).digest('hex');
const config = {
  externalUrl: 'https://quorate.example',
  trustedProxies: ['192.0.2.1'],
  pushJobs: [
    { name: 'open', tokenHash: null, trusted: [] },
    { name: 'batch', tokenHash: hash('one'), trusted: [] },
    { name: 'edge', tokenHash: hash('two'), trusted: [] },
  ],
};

const FOREIGN = { origin: 'http://foreign.example' };
const ONE = { authorization: 'Bearer one' };
const OTHER_NAME = { host: 'monitor.internal:80' };
const cases: readonly (readonly [
  string,
  Readonly<Record<string, string>>,
  string,
  readonly string[] | number,
])[] = [
  ['without a token: the jobs that need none', {}, '', ['open']],
  ['by external_url, which leads through a proxy', { host: 'quorate.example' }, '', 401],
  ['by a foreign name', OTHER_NAME, '', 401],
  ['from a foreign page', FOREIGN, '', 403],
  ['from another site', { 'sec-fetch-site': 'cross-site' }, '', 403],
  ['a job that needs a token, without one', {}, '?job=batch', 401],
  ['a token: its job, whatever we are called', { ...ONE, ...OTHER_NAME }, '', ['batch']],
  ['a token from a foreign page', { ...ONE, ...FOREIGN }, '', 403],
  ['a token of another job', ONE, '?job=edge', 401],
  ['a wrong token', { authorization: 'Bearer on' }, '', 401],
  ['a wrong token, by a foreign name', { authorization: 'Bearer on', ...OTHER_NAME }, '', 401],
  ['what a proxy in front asked for is no token of ours', { authorization: 'Basic dTpw' }, '', ['open']],
];

for (const [name, headers, query, expected] of cases)
  test(`who may push: ${name}`, () => {
    const request = new Request(`http://127.0.0.1:9320/api/heartbeats/a${query}`, {
      method: 'POST',
      headers: { host: '127.0.0.1:9320', ...headers },
    });
    const access = pushAccess(request, { peer: '127.0.0.1', mayIngest: false }, config);
    assert.deepEqual('status' in access ? access.status : access, expected);
  });

const RACK = ['10.1.0.0/16'];
const from = (address: string) => ({ via: '1.1 proxy', 'x-forwarded-for': address });
for (const [name, trusted, peer, headers, expected, mayIngest = false] of [
  ['another machine', [], '10.1.0.5', {}, 401],
  ['another machine with an API token', [], '10.1.0.5', { authorization: 'Bearer api' }, ['open'], true],
  ['a trusted network, by our address', RACK, '::ffff:10.1.0.5', { host: '10.1.0.1:9320' }, ['open']],
  ['a trusted network, by a foreign name', RACK, '10.1.0.5', OTHER_NAME, 403],
  ['another network', RACK, '10.2.0.5', {}, 401],
  ['another network that claims to be trusted', RACK, '10.2.0.5', from('10.1.0.5'), 401],
  ['a trusted network, through a local proxy', RACK, '127.0.0.1', from('10.1.0.5'), ['open']],
  ['a trusted network, through a trusted proxy', RACK, '192.0.2.1', from('10.1.0.5'), ['open']],
  ['a claim that the proxy has passed on', RACK, '127.0.0.1', from('10.1.0.5, 10.2.0.5'), 401],
  ['a client of a proxy in a trusted network', RACK, '10.1.0.9', from('10.2.0.5'), 401],
  ['a proxy that doesn’t name its client', RACK, '10.1.0.9', { via: '1.1 proxy' }, 401],
  ['anybody, if the operator has turned logins off', 'everybody', '127.0.0.1', from('10.2.0.5'), ['open']],
] as const)
  test(`who may push to a job without a token: ${name}`, () => {
    const request = new Request('http://127.0.0.1:9320/api/heartbeats/a', {
      method: 'POST',
      headers: { host: '127.0.0.1:9320', ...headers },
    });
    const pushJobs = [{ name: 'open', tokenHash: null, trusted }, ...config.pushJobs.slice(1)];
    const access = pushAccess(request, { peer, mayIngest }, { ...config, pushJobs });
    assert.deepEqual('status' in access ? access.status : access, expected);
  });
