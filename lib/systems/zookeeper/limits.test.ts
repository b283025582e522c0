import assert from 'node:assert/strict';
import { test } from 'node:test';

import { reportedBy } from '../testdata/reported-limits.ts';
import { responding } from '../testdata/responses.ts';
import { zookeeper } from './zookeeper.ts';

const REPLIES: Readonly<Record<string, string>> = {
  srvr: 'Zookeeper version: 3.9.3-c26634f3, built on 2024-10-17\nMode: standalone\nZxid: 0x5\n',
  conf: 'dataDir=/a/version-2\ndataDirSize=300\ndataLogDir=/b/version-2\ndataLogSize=7000\n',
  mntr: 'zk_open_file_descriptor_count\t70\nzk_max_file_descriptor_count\t1024\n',
};

test('a member reports its file descriptors, and the larger folder as what holds its disk', () => {
  const { limits, version } = reportedBy(
    zookeeper,
    responding((_i, request) => REPLIES[request]),
  );
  assert.equal(version, '3.9.3');
  assert.deepEqual(
    new Set(limits),
    new Set([
      { resource: 'disk', part: '', holder: 'snapshots', held: 7000 },
      { resource: 'file-descriptors', part: '', free: 954, allowed: 1024 },
    ]),
  );
});
