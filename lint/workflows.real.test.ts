import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

import { isMissing } from '#bench/harness/program.ts';
import { ROOT } from '#lib/runtime/installation.ts';

test(
  'actionlint accepts the workflows',
  { skip: isMissing('actionlint') && 'not installed: actionlint' },
  () => {
    const { status, stdout, stderr } = spawnSync('actionlint', { cwd: ROOT, encoding: 'utf8' });
    assert.equal(status, 0, stdout + stderr);
  },
);
