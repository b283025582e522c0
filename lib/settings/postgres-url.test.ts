import assert from 'node:assert/strict';
import { test } from 'node:test';

import { problemText } from '#lib/config/problem.ts';

import { loadConfig } from './load.ts';

const load = (query: string) =>
  loadConfig(`storage: { postgres: { url: 'postgres://quorate@db/quorate?${query}' } }`, null);

const ACCEPTED = {
  'ssl=true': { sslMode: 'require' },
  'requiressl=1': { sslMode: 'require' },
  'ssl=true&sslmode=verify-full': { sslMode: 'verify-full' },
  'channel_binding=require': { sslMode: 'require', channelBinding: 'require' },
  'channel_binding=disable': { sslMode: 'prefer', channelBinding: 'disable' },
  'host=a,b&port=5499,': {
    hosts: [
      { host: 'a', port: 5499 },
      { host: 'b', port: 5432 },
    ],
  },
  'host=a,::1&port=5499': {
    hosts: [
      { host: 'a', port: 5499 },
      { host: '::1', port: 5499 },
    ],
  },
};
for (const [query, expected] of Object.entries(ACCEPTED))
  test(`the URL of PostgreSQL obeys ${query}`, () => {
    const loaded = load(query);
    assert.ok(loaded.ok);
    assert.partialDeepStrictEqual(loaded.config.postgres, expected);
    assert.doesNotMatch(JSON.stringify(loaded), /no effect/);
  });

const REFUSED = {
  'ssl=true&sslmode=prefer': /contradicts/,
  'channel_binding=require&sslmode=disable': /contradicts/,
  'channel_binding=yes': /must be one of/,
  'gssencmode=require': /gssencmode .* protection/,
  'sslcrl=revoked.pem': /sslcrl .* protection/,
  'host=a,b&port=1,2,3': /3 ports for 2 hosts/,
};
for (const [query, expected] of Object.entries(REFUSED))
  test(`the URL of PostgreSQL is refused with ${query}`, () => {
    const loaded = load(query);
    assert.ok(!loaded.ok);
    assert.match(loaded.problems.map(problemText).join(), expected);
  });
