import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';

import { pushAccess } from './push-access.ts';

const hash = (token: string): string => createHash('sha256').update(token).digest('hex');
const config = {
  externalUrl: 'https://quorate.example',
  pushJobs: [
    { name: 'open', tokenHash: null },
    { name: 'batch', tokenHash: hash('one') },
    { name: 'edge', tokenHash: hash('two') },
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
  ['by external_url', { host: 'quorate.example' }, '', ['open']],
  ['by a foreign name', OTHER_NAME, '', 403],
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
    const access = pushAccess(request, config);
    assert.deepEqual('status' in access ? access.status : access, expected);
  });
