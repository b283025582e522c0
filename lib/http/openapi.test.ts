import assert from 'node:assert/strict';
import { test } from 'node:test';

import { stringify } from 'yaml';

import { runSync } from '#lib/model/task.ts';

import { openApiYaml } from './openapi.ts';

test('the YAML that is written path by path is that of the whole document', () => {
  const get = { summary: `A long: text\n${'word '.repeat(40)}`, parameters: [] };
  const document = { openapi: '3.1.0', paths: { '/a/{b}': { get, post: get }, '/c': { get } } };
  assert.equal(runSync(openApiYaml(document)), stringify(document, { aliasDuplicateObjects: false }));
});
