import assert from 'node:assert/strict';
import { test } from 'node:test';

import { basePathMismatch, parseBasePath, withBasePath, withoutBasePath } from './base-path.ts';

test('a request has the same path whether a proxy has removed the sub-path or not', () => {
  for (const base of ['', '/q', '/ops/q'])
    for (const target of ['/', '/?at=/q', '/#a', '/query', '/quorate-panel.js', '/nodes/q', '//a']) {
      assert.equal(withoutBasePath(withBasePath(target, base), base), target);
      assert.equal(withoutBasePath(base + target, base), target);
      assert.equal(withoutBasePath(target, base), target);
    }
});

test('the first page has no slash after the sub-path', () => {
  assert.deepEqual(
    ['/', '/?a=1', '/nodes'].map((target) => withBasePath(target, '/q')),
    ['/q', '/q?a=1', '/q/nodes'],
  );
});

test('the setting is a plain path, with or without slashes at its ends', () => {
  assert.deepEqual(['', '/', 'q', '/ops/q/', ' /q\r\n'].map(parseBasePath), ['', '', '/q', '/ops/q', '/q']);
  for (const text of ['https://a.example/q', '//q', '/a b', '/a/../b', '/q?x', '/q;a', '/_next'])
    assert.throws(() => parseBasePath(text), /QUORATE_BASE_PATH: .* Example: \/quorate/, text);
});

test('a mismatch with the external URL names a remedy that works', () => {
  assert.equal(basePathMismatch(null, '/q'), null);
  assert.equal(basePathMismatch('https://a.example/', ''), null);
  assert.equal(basePathMismatch('https://a.example/q/', '/q'), null);
  assert.match(basePathMismatch('https://a.example/q/', '') ?? '', /PATH=\/q, or use https:\/\/a.example$/);
  assert.match(basePathMismatch('https://a.example', '/q') ?? '', /PATH=\/, or use https:\/\/a.example\/q$/);
  assert.match(basePathMismatch('https://a.example/alerts', '') ?? '', /No build can serve it/);
});
