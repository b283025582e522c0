import assert from 'node:assert/strict';
import { test } from 'node:test';

import { unready } from './unready.ts';

const yes = (): Promise<boolean> => Promise.resolve(true);
const no = (): Promise<boolean> => Promise.resolve(false);

test('responds for the Prometheus API, and only for it, until the store has been ready once', async () => {
  assert.equal(await unready('/api/v1/query', no), 'Service Unavailable');
  assert.equal(
    await unready('/api/v1/rules', () => Promise.reject(new Error('no answer'))),
    'Service Unavailable',
  );
  assert.equal(await unready('/api/clusters', no), null);
  assert.equal(await unready('/api/v1/status/walreplay', no), null);
  assert.equal(await unready('/api/v1/query', yes), null);
  assert.equal(await unready('/api/v1/query', no), null, 'the route reports later problems');
});
