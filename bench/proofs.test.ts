import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { ROOT } from '#lib/runtime/installation.ts';

import { PROOFS } from './proofs.ts';

const find = (pattern: string | string[]) => globSync(pattern, { cwd: ROOT });
const listed = [...PROOFS.values()].flatMap(({ run }) => run.filter((each) => each.endsWith('.ts')));

test('every command in bench is listed, and every listed file exists', () => {
  const commands = find(['bench/{comparisons,real,simulations,speed,stress}/*.ts', 'bench/**/main.ts']);
  assert.deepEqual(
    commands.filter((file) => !listed.includes(file) && !file.endsWith('/proofs.ts')),
    [],
  );
  assert.deepEqual(
    listed.filter((file) => find(file).length === 0),
    [],
  );
});

test('the docs name only commands that exist', () => {
  const named = find(['*.md', '{bench,docs,lib}/**/*.md']).flatMap((page) =>
    [...readFileSync(path.join(ROOT, page), 'utf8').matchAll(/npm run prove -- ([a-z-]+)/g)].map(
      ([, name = '']) => name,
    ),
  );
  assert.ok(named.length > 20);
  assert.deepEqual(
    named.filter((name) => !PROOFS.has(name)),
    [],
  );
});
