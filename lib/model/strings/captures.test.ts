import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compileCaptures, expand, hasReference } from './captures.ts';

const filled = (pattern: string, text: string, template: string): string | null => {
  const groupOf = compileCaptures(pattern)(text);
  return groupOf === null ? null : [...expand(template, groupOf)].join('');
};

/** By the documentation of `Regexp.Expand` in Go, which relabeling and `label_replace` use. */
test('fills in groups like Go', () => {
  const pattern = '(?P<host>[a-z]+)-([0-9]+)(x)?';
  for (const [template, expected] of [
    ['$1', 'db'],
    ['${1}', 'db'],
    ['$host', 'db'],
    ['${host}:$2', 'db:07'],
    ['$0', 'db-07'],
    ['$1$2', 'db07'],
    ['${1}x', 'dbx'],
    ['$1x', ''], // the name is `1x`
    ['$1_$2', '07'], // the name is `1_`
    ['$1号', ''], // letters of any script are part of a name
    ['$1-$2', 'db-07'],
    ['$3', ''], // took no part
    ['$4', ''],
    ['$00', ''],
    ['$01', ''],
    ['$none', ''],
    ['$$1', '$1'],
    ['$$$1', '$db'],
    ['${1', '${1'],
    ['$', '$'],
    ['a$ b', 'a$ b'],
    ['${}', '${}'],
    ['${ 1}', '${ 1}'],
    ['', ''],
  ] as const)
    assert.equal(filled(pattern, 'db-07', template), expected, template);
});

test('a pattern must match the whole text, whose dots include line breaks', () => {
  assert.equal(filled('a', 'ab', '$0'), null);
  assert.equal(filled('a|b', 'ab', '$0'), null);
  assert.equal(filled('(a.)b?', 'a\nb', '$1'), 'a\n');
  assert.equal(filled('', '', '[$0]'), '[]');
  assert.throws(() => compileCaptures('('));
});

test('knows whether a template is constant', () => {
  for (const [template, expected] of [
    ['plain', false],
    ['5 $', false],
    ['${', false],
    ['$1', true],
    ['a${b}', true],
    ['$$', true],
  ] as const)
    assert.equal(hasReference(template), expected, template);
});
