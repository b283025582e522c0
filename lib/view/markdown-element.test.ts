import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compiler } from 'markdown-to-jsx/react';
import { isValidElement } from 'react';

import { markdownElement } from './markdown-element.ts';

const attributesIn = (node: unknown): string[] => {
  if (Array.isArray(node)) return node.flatMap(attributesIn);
  if (!isValidElement<Record<string, unknown>>(node)) return [];
  const { children, ...props } = node.props;
  const set = Object.keys(props).filter((name) => props[name] != null);
  return [...set.map((name) => `${node.type} ${name}`), ...attributesIn(children)];
};
const attributesOf = (text: string) =>
  attributesIn(
    compiler(text, { createElement: markdownElement, disableParsingRawHTML: true, forceBlock: true }),
  );

test('code fences, headings and footnotes set no attributes', () => {
  assert.deepEqual(attributesOf('```js id="mine" class="fixed" style="position:fixed;inset:0"\nx\n```'), []);
  assert.deepEqual(attributesOf('# main\n\nx[^main]\n\n[^main]: y'), ['a href']);
});

test('links, numbered lists and tables keep what they need', () => {
  assert.deepEqual(attributesOf('3. [a](/b "c")\n\n| d |\n| -: |\n| e |'), [
    'ol start',
    'a href',
    'a title',
    'th style',
    'td style',
  ]);
});
