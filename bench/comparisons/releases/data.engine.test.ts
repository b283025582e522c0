import { globSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { assertOpensWhole } from './opens-whole.ts';
import { RECORDINGS } from './scene.ts';

for (const file of globSync('*/{data.tar,backup}.gz', { cwd: RECORDINGS }))
  test(`${file} opens whole`, (t) => assertOpensWhole(t, path.join(RECORDINGS, file)));
