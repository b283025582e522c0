import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';

import { encodePage } from '../tsdb/page.ts';
import { BlockGone, createBlockList } from './block-list.ts';
import { pageStartsOf } from './rows.ts';
import { openSampleWriter } from './writer.ts';

test('a block is gone when head.db no longer lists it, but not when head.db fails', async () => {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'blocks-'));
  const writer = openSampleWriter(folder.path);
  const pages = [encodePage([{ ref: 7, samples: [{ at: 1, value: 1, stale: false }] }])];
  await writer.seal({ throughSeq: 1, minMs: 1, maxMs: 1, samples: 1, pages, refs: [7] });
  writer.close();
  using head = new DatabaseSync(path.join(folder.path, 'head.db'));
  const list = createBlockList(folder.path, head);
  const [block] = list.within(0, 2);
  assert.ok(block);

  head.exec('DELETE FROM block');
  assert.throws(() => list.open(block), BlockGone);

  head.exec('DROP TABLE block');
  using file = list.open(block);
  assert.deepEqual(pageStartsOf(file, block.id).refs, [7]);
});
