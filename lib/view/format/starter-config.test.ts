import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { STARTER_CONFIG } from './starter-config.ts';

test('the example that a new user copies is a valid configuration without warnings', () => {
  const loaded = loadConfig(STARTER_CONFIG, 'quorate.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  assert.deepEqual(loaded.warnings, []);
});
