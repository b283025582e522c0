import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { openPushWarnings } from './open-pushes.ts';

test('warns about push jobs without a token only if other machines can reach us', () => {
  const loaded = loadConfig(
    'heartbeats:\n  - { name: batch, push: {} }\n  - { name: web, pull: {}, static_configs: [{ targets: [a] }] }\n',
    null,
  );
  assert.ok(loaded.ok);
  for (const listen of ['0.0.0.0:9320', '10.0.0.1:9320', '[::]:9320', 'quorate.internal:9320']) {
    const warnings = openPushWarnings(loaded.config, listen);
    assert.equal(warnings.length, 1);
    assert.match(warnings[0] ?? '', /job batch .*token_file/);
  }
  for (const listen of ['127.0.0.1:9320', 'localhost:9320', '[::1]:9320', '::1:9320'])
    assert.deepEqual(openPushWarnings(loaded.config, listen), []);
});
