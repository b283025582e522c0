import assert from 'node:assert/strict';
import { test } from 'node:test';

import { linkTo } from './link.ts';

test('a link is left out only where Quorate listens on every address', () => {
  for (const base of ['', 'http://0.0.0.0:9320', 'https://[::]:9320/quorate'])
    assert.equal(linkTo(base, '/alerts'), '', base);
  for (const base of ['http://127.0.0.1:9320', 'http://[::1]:9320', 'https://0.0.0.0.example/quorate'])
    assert.equal(linkTo(base, '/alerts'), `${base}/alerts`);
});
