import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { resolveDataFolder } from './installation.ts';

test('data lies in the working directory or where a checkout has it, and never in a package', (t) => {
  const root = mkdtempSync(path.join(tmpdir(), 'quorate-root-'));
  t.after(() => rmSync(root, { recursive: true }));
  const inside = path.join(root, 'data');
  mkdirSync(inside);
  assert.equal(resolveDataFolder('data', root), path.resolve('data'));
  assert.equal(resolveDataFolder(`${root}-data`, root), `${root}-data`);
  assert.throws(() => resolveDataFolder(inside, root), /inside the installation/);

  mkdirSync(path.join(root, 'lib'));
  assert.equal(resolveDataFolder('data', root), inside);
  assert.equal(resolveDataFolder('other', root), path.resolve('other'));
});
