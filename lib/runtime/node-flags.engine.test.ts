import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { test } from 'node:test';

import { NODE_FLAGS } from './node-flags.ts';

const peersInReport = (flags: readonly string[]): string =>
  execFileSync(
    process.execPath,
    [...flags, path.join(import.meta.dirname, 'testdata/report-of-sockets.ts')],
    {
      encoding: 'utf8',
    },
  );

test('a library that asks for a report doesn’t have the names of all peers looked up', () => {
  assert.match(peersInReport([]), /"localhost"/);
  assert.doesNotMatch(peersInReport(NODE_FLAGS), /"localhost"/);
});
