import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { BodyTooLarge, inflate } from './inflate.ts';

const MB = 1024 * 1024;
const NEVER = new AbortController().signal;

test('inflates bodies of any size and with several gzip members', async () => {
  const member = gzipSync(Buffer.alloc(20 * MB, 'm 1\n'));
  const body = await inflate(Buffer.concat([member, member]), 40 * MB, () => NEVER);
  assert.ok(Buffer.alloc(40 * MB, 'm 1\n').equals(body));
});

test('reading stops at the limit', async () => {
  const bomb = gzipSync(Buffer.alloc(50 * MB));
  for (const limit of [MB, 20 * MB])
    await assert.rejects(
      inflate(bomb, limit, () => NEVER),
      BodyTooLarge,
    );
});

test('stops inflating a gzip bomb when the request is aborted', async () => {
  const member = gzipSync(Buffer.alloc(64 * MB));
  const ending = new AbortController();
  const inflating = inflate(
    Buffer.concat(Array.from({ length: 8 }, () => member)),
    512 * MB,
    () => ending.signal,
  );
  ending.abort();
  await assert.rejects(inflating, { name: 'AbortError' });
});
