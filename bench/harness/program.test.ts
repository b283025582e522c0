import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startServer } from './program.ts';

test('a server that can’t start says why', async () => {
  await assert.rejects(
    startServer('/', () => ['sh', '-c', 'echo unknown flag >&2']),
    /sh didn’t become ready:\nunknown flag/,
  );
  await assert.rejects(
    startServer('/', () => ['/no/such/program']),
    /ENOENT/,
  );
});
