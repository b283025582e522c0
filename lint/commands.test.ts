import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { PAGE, PAGE_FILE } from '../bin/help.ts';

test('the reference of commands is current', () => {
  assert.equal(readFileSync(PAGE_FILE, 'utf8'), PAGE, 'run "node bin/help.ts"');
});
