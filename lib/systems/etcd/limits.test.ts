import assert from 'node:assert/strict';
import { test } from 'node:test';

import { reportedBy } from '../testdata/reported-limits.ts';
import { responding } from '../testdata/responses.ts';
import { etcd } from './etcd.ts';

const holdersOf = (inUse: number, keys: number, compacted: number) => {
  const metrics = `etcd_server_quota_backend_bytes 1000
etcd_mvcc_db_total_size_in_bytes 800
etcd_mvcc_db_total_size_in_use_in_bytes ${inUse}
etcd_debugging_mvcc_current_revision 100
etcd_debugging_mvcc_compact_revision ${compacted}
etcd_debugging_mvcc_keys_total ${keys}
`;
  const { limits } = reportedBy(
    etcd,
    responding((_i, path) => (path === '/metrics' ? metrics : {})),
  );
  assert.deepEqual(limits[0], { resource: 'quota', part: '', free: 200, allowed: 1000 });
  return limits.flatMap((each) => ('holder' in each ? `${each.holder} ${each.held}` : []));
};

test('the quota is held by history until a compaction, then by unused pages, and never by live keys', () => {
  assert.deepEqual(holdersOf(800, 10, 0), ['old-revisions 720']);
  assert.deepEqual(holdersOf(80, 10, 100), ['free-pages 720']);
  assert.deepEqual(holdersOf(790, 90, 0), []);
});
