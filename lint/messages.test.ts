import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { LANGS } from '#lib/messages/lang.ts';

import { faultsIn } from './messages.ts';

const folder = path.join(import.meta.dirname, '../lib/messages');
const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');
const messagesOf = (lang: string) => JSON.parse(read(`${lang}.json`)) as Record<string, string>;

test('every language has every message, with the same parameters as in English', () => {
  const files = readdirSync(folder).filter((name) => name.endsWith('.json'));
  assert.deepEqual(
    files.map((name) => path.basename(name, '.json')),
    [...LANGS],
    'each file of messages is listed in lang.ts',
  );
  for (const lang of LANGS) assert.deepEqual(faultsIn(messagesOf(lang), messagesOf('en')), [], lang);
});

test('reports what a translation lacks', () => {
  const english = { up: '{name} is up.', down: '{count, plural, one {# node} other {# nodes}}', off: 'Off' };
  assert.deepEqual(
    faultsIn({ up: '{nome} 正常', down: '{count, number', new: '' }, english).map(
      (text) => text.split('\n')[0],
    ),
    [
      'up: {name} is missing',
      'up: {nome} is unknown',
      'down: Unexpected message end at line 1 col 15:',
      'off: no message',
      'new: unknown code',
    ],
  );
});
