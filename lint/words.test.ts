import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { wordsInCode, wordsInDocument } from './words.ts';

const root = path.resolve(import.meta.dirname, '..');
/** Migrations and code for earlier releases name things as they were called then, and this rule names its words. */
const EXEMPT = [
  'bench/releases/interfaces.ts',
  'lib/api/deprecated.ts',
  'lib/api/deprecated.test.ts',
  'lib/storage/state/schema.ts',
  'lib/storage/state/schema.test.ts',
  'lint/words.ts',
  'lint/words.test.ts',
];

test('finds the old words in comments, identifiers, strings, JSX and documents', () => {
  const code = [
    '/** Who is told of it. */',
    "const lastTold = 'begun anew';",
    'const channels = new MessageChannel();',
    'const text = `${channels}',
    ' mended`;',
    'const page = <p>A picture</p>;',
  ].join('\n');
  assert.deepEqual(
    wordsInCode(code, 'a.tsx')
      .map(({ line, word }) => `${line} ${word}`)
      .sort(),
    ['1 told', '2 anew', '2 lastTold', '3 channels', '4 channels', '5 mended', '6 picture'],
  );
  assert.deepEqual(
    wordsInDocument('One\nWhoever calls').map(({ line, word }) => `${line} ${word}`),
    ['2 Whoever'],
  );
});

test('code and documents use the usual terms', () => {
  const files = globSync(
    [
      '{app,bench,bin,components,demo,e2e,lib,lint,public}/**/*.{ts,tsx,js,css,md}',
      '*.{ts,mjs,md}',
      'docs/*.md',
      'lib/messages/en.json',
    ],
    { cwd: root },
  ).filter((file) => !EXEMPT.includes(file));
  assert.ok(files.length > 500);
  const found = files.flatMap((file) => {
    const text = readFileSync(path.join(root, file), 'utf8');
    const words = /\.[mc]?[jt]sx?$/.test(file) ? wordsInCode(text, file) : wordsInDocument(text);
    return words.map(({ line, word, instead }) => `${file}:${line}: "${word}"; write ${instead}`);
  });
  assert.deepEqual(found, []);
});
