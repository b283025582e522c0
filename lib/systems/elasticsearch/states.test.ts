import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lastShown } from '../testdata/last-shown.ts';
import { responding } from '../testdata/responses.ts';

import { elasticsearch } from './elasticsearch.ts';
import { leftWith, searchCluster, unassigned } from './testdata/cluster.ts';
import type { SearchCluster } from './testdata/cluster.ts';

const shown = (cluster: SearchCluster) =>
  lastShown(elasticsearch, { port: 9200, endMs: 25_000, respond: responding(searchCluster(() => cluster)) });

test('limited allocation is the cause only once a copy waits for a node that is back', () => {
  const withCopy = (copy: number | object, allocation = 'PRIMARIES') =>
    shown({ allocation, indices: { a: [1, 2, copy] } });
  assert.equal(withCopy(3).level, 'healthy');
  assert.match(
    withCopy(leftWith(3)).said,
    /^Copies of shards get no node.* set cluster.routing.allocation.enable to all/,
  );
  assert.doesNotMatch(withCopy(leftWith(4)).said, /get no node|to all/);
  assert.doesNotMatch(withCopy(leftWith(3), 'all').said, /allocation.enable/);
});

test('the error of a copy that fails to start is quoted, with the remedy once it isn’t tried again', () => {
  const details =
    'failed shard on node [id2]: failed\n\tat a.b\nCaused by: NoSuchFileException: words.txt\n\tat c.d';
  const after = (attempts: number): string =>
    shown({
      indices: { a: [1, unassigned({ reason: 'ALLOCATION_FAILED', details, failed_attempts: attempts })] },
    }).said;
  assert.match(
    after(1),
    /“a\[0\]: NoSuchFileException: words.txt”.* cause isn’t known. Run GET _cluster\/allocation/,
  );
  assert.match(after(5), /words.txt”.*retry_failed=true/);
});

test('a cluster that hasn’t recovered its state isn’t sent to the settings of blocks', () => {
  const block = { description: 'state not recovered / initialized', levels: ['read', 'write'] };
  const { said } = shown({ indices: {}, globalBlocks: { 1: block } });
  assert.match(said, /haven’t recovered the cluster’s state/);
  assert.doesNotMatch(said, /cluster\.blocks/);
});
