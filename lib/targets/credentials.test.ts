import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadSettings } from '#lib/settings/load.ts';

import type { AddedTarget } from './added-target.ts';
import { asFile } from './as-file.ts';
import { accessOf, enteredCredentials } from './credentials.ts';
import { settingsProblem } from './settings-problem.ts';

const target: AddedTarget = {
  id: 'a',
  kind: 'postgresql',
  name: 'shop',
  address: 'db:5432',
  scheme: 'https',
  path: '/',
  addedAt: 0,
  actor: null,
  credentials: {
    username: 'me',
    database: 'shop',
    serverName: 'db.test',
    insecureSkipVerify: true,
    minVersion: 'TLS12',
    maxVersion: 'TLS13',
  },
};
const loaded = loadSettings(asFile([target]), 'added');
const config = loaded.ok ? loaded.config : assert.fail(loaded.problems[0]?.message);

test('the database and the TLS settings act both in the probe and in the cluster', () => {
  const tls = { serverName: 'db.test', insecure: true, minVersion: 'TLSv1.2', maxVersion: 'TLSv1.3' };
  assert.partialDeepStrictEqual(accessOf(target.credentials), { database: 'shop', tls });
  assert.partialDeepStrictEqual(config.clusters, [{ seeds: ['db:5432'], access: { database: 'shop', tls } }]);
});

test('they are rejected where they couldn’t act', () => {
  const problemOf = (change: Partial<AddedTarget>): string | null =>
    settingsProblem({ ...target, ...change }, config.detection);
  assert.equal(problemOf({}), null);
  assert.match(problemOf({ kind: 'mysql' }) ?? '', /only PostgreSQL takes a database/);
  assert.match(problemOf({ scheme: 'http' }) ?? '', /need TLS/);
  for (const wrong of [{ minVersion: 'TLS13', maxVersion: 'TLS12' }, { serverName: 'https://db' }])
    assert.equal(enteredCredentials.safeParse(wrong).success, false);
});
