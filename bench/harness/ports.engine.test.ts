import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

import { freePort } from './ports.ts';

test('two processes never get the same port, although nothing listens on it yet', async () => {
  const own = await Array.fromAsync({ length: 200 }, freePort);
  const code = `const { freePort } = await import(process.argv[1]);
    process.stdout.write((await Array.fromAsync({ length: 200 }, freePort)).join());`;
  const others = execFileSync(process.execPath, ['-e', code, import.meta.resolve('./ports.ts')]);
  assert.equal(new Set([...own, ...others.toString().split(',').map(Number)]).size, 400);
});
