import assert from 'node:assert/strict';
import { test } from 'node:test';

import { malformedPath } from './malformed-path.ts';

test('explains how to fix a path that can’t be decoded, and accepts all others', () => {
  for (const path of ['/nodes/%zz', '/%', '/api/nodes/%ff', '/%ED%A0%80'])
    assert.match(malformedPath(path)?.message ?? '', /^the path .*%.* write % as %25$/, path);
  for (const path of ['/', '/nodes/%25zz', '/nodes/%E6%95%B0', '/rules/..%2f', '/nodes/%00'])
    assert.equal(malformedPath(path), null, path);
});
