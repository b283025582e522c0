import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import en from '#lib/messages/en.json' with { type: 'json' };
import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';

import { TESTS } from './builtin-tests.ts';

test('each general alert has a runbook, the same on the page and in the manual', () => {
  const manual = readFileSync(new URL('../../../docs/runbooks.md', import.meta.url), 'utf8').replaceAll(
    /\s+/g,
    ' ',
  );
  assert.deepEqual([...new Set(Object.keys(TESTS)).difference(new Set(RUNBOOKS))], []);
  for (const name of RUNBOOKS) assert.ok(manual.includes(`## ${name} ${en[`runbook.${name}`]}`), name);
});
